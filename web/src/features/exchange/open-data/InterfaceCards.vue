<script setup lang="ts">
import { today } from '@/ui/format'

defineProps<{ hasViews: boolean }>()

const interfaces = [
  {
    title: '监测数据接口（OGC SensorThings 1.1）',
    text: '排放口和环境点位的数值，只读。仅支持填写用户名和密码的客户端，请将令牌作为密码。示例获取五个地点及其位置。',
    path: '/api/sta/v1.1',
    example: '/api/sta/v1.1/Things?$top=5&$expand=Locations',
  },
  {
    title: '数据包（Frictionless）',
    text: '“数据目录和导出”中的每一张表，也可由程序定时获取。示例获取昨天的排放口小时值。',
    path: '/api/packages',
    example: `/api/packages/outlet-hours/file?from=${today(-1)}&to=${today(-1)}`,
    saved: ' -o outlet-hours.zip',
  },
  {
    title: '排放口数值的变更',
    text: '数采仪新上传和修改的数值。保存响应中的游标并在下次请求时携带，即可避免重复和遗漏；游标过期时将明确提示。',
    path: '/api/changes/values',
    example: '/api/changes/values?period=hour',
  },
  {
    title: '导入数据的变更',
    text: '从文件导入的排放口历史数据，及其后的更改。同一时段如有数采仪数据，以数采仪数据为准。游标的用法相同。',
    path: '/api/changes/imported-values',
    example: '/api/changes/imported-values?after=0',
  },
  {
    title: '环境点位数值的变更',
    text: '点位新增、更正、判为无效和恢复有效的数值，每次给出该时段当前有效的全部数值。游标的用法相同。',
    path: '/api/changes/site-values',
    example: '/api/changes/site-values?after=0',
  },
  {
    title: '事项的变更',
    text: '督办、线索、任务、案件、溯源等每办理一步，即告知事项、步骤和时间，不含具体内容。游标的用法相同。',
    path: '/api/changes/things',
    example: '/api/changes/things?after=0',
  },
]
const { origin } = location
const sql = `SELECT e.name, count(*) FROM analytics.verdicts v JOIN analytics.enterprises e ON e.id = v.enterprise_id
WHERE v.outcome = 'Exceeded' GROUP BY e.id, e.name ORDER BY 2 DESC;`
</script>

<template>
  <p class="hint gap-below">程序凭个人令牌调用，可查看范围与您的岗位相同。令牌在<RouterLink to="/me">我的会话与令牌</RouterLink>中新建。</p>
  <div class="ways">
    <section v-for="way in interfaces" :key="way.path" class="card" :aria-label="way.title">
      <h2>{{ way.title }}</h2>
      <code class="code">{{ origin }}{{ way.path }}</code>
      <p>{{ way.text }}</p>
      <code class="example">curl -H 'Authorization: Bearer 令牌' '{{ origin }}{{ way.example }}'{{ way.saved }}</code>
      <a :href="way.example" target="_blank" rel="noopener">在浏览器中试用</a>
    </section>
    <section class="card wide whole-row" aria-label="只读视图">
      <h2>只读视图（SQL）</h2>
      <p>
        企业、排放口、日均值、导入的历史数据、判定、督办、线索、检查、已决定的案件、点位及其数值，不含个人信息和保密案件。
        {{ hasViews ? '请向系统管理员申请只读的数据库账号。' : '本系统当前使用内置数据库，无这些视图；改用 PostgreSQL 后方可使用。' }}
      </p>
      <code class="example">{{ sql }}</code>
    </section>
  </div>
</template>

<style scoped>
.hint a { text-decoration: underline; }
.ways { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3); }
.card { display: flex; flex-direction: column; gap: var(--gap-2); overflow-wrap: anywhere; }
.card h2, .card p { margin: 0; }
.card a { align-self: flex-start; }
.example { padding: var(--gap-2); border-radius: var(--radius); background: var(--page); font: 12px/1.6 var(--mono); white-space: pre-wrap; }
</style>
