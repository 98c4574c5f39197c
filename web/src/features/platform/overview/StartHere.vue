<script setup lang="ts">
import { useSession } from '@/frame/session'

/** The first steps for an installation without a logger, shown in place of the work to be done. */
const session = useSession()
const steps = [
  { title: '登记企业和排放口', detail: '从现有的表格导入，或逐家新增', permission: 'editSources', path: '/sources/import', act: '导入表格' },
  { title: '登记数采仪', detail: '填写设备编号，由企业将上传地址改为本平台', permission: 'manageMonitors', path: '/sources', act: '打开企业' },
  { title: '收到第一组数据', detail: '接通后约一分钟，本页自动更新' },
]
</script>

<template>
  <section class="panel" aria-label="从这里开始">
    <h2>从这里开始</h2>
    <ol>
      <li v-for="(step, at) in steps" :key="step.title" :class="{ first: at === 0 }">
        <i>{{ at + 1 }}</i>
        <div><b>{{ step.title }}</b><span>{{ step.detail }}</span></div>
        <RouterLink v-if="step.path && session.may(step.permission)" :to="step.path" :class="{ filled: at === 0 }">{{ step.act }}</RouterLink>
        <span v-else-if="step.path" class="who">由监控中心办理</span>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.panel { display: flex; flex-direction: column; overflow: hidden; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
h2 { padding: 10px 14px 6px; font-size: 15px; }
ol { display: flex; flex: 1; flex-direction: column; margin: 0; padding: 0; list-style: none; }
li { display: flex; flex: 1; align-items: center; gap: var(--gap-4); padding: 0 14px; border-top: 1px solid var(--line); }
.first { background: #f3f8f6; }
i { width: 28px; height: 28px; border: 1px solid #cfd7d3; border-radius: 50%; line-height: 26px; text-align: center; font-style: normal; font-weight: 600; }
.first i { border-color: var(--accent); background: var(--accent); color: #fff; }
div { display: flex; flex: 1; flex-direction: column; }
div span, .who { color: var(--ink-2); font-size: 13px; }
a { padding: 5px 18px; border: 1px solid #cfd7d3; border-radius: var(--radius); color: var(--ink); }
a.filled { border-color: var(--accent); background: var(--accent); color: #fff; font-weight: 600; }
</style>
