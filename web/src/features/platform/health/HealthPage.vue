<script setup lang="ts">
import { computed } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { numberText, shortText, sizeText } from '@/ui/format'
import { useAgain } from './again'
import HealthCurves from './HealthCurves.vue'
import HealthTile from './HealthTile.vue'

const load = useLoad(() => get('/api/system-health'))
useAgain(30, load.reload)

const roleWords: Record<string, string> = { gateway: '接入', worker: '后台', web: '网页', public: '公众网站' }

/** The parts that are not healthy, the worst first. */
const unhealthyParts = computed(() => {
  const { parts = [], programs = [] } = load.data.value ?? {}
  const programParts = programs.flatMap(program => program.parts.map(part => ({ ...part, machine: programs.length > 1 ? program.machine : '' })))
  const allParts = [...parts.map(part => ({ ...part, machine: '' })), ...programParts]
  return [...allParts.filter(part => part.state === 'faulty'), ...allParts.filter(part => part.state === 'doubtful')]
})

async function forgetProgram(id: string, name: string) {
  if (!await confirmAction(`不再列出 ${name}，也不再告警，其曲线一并删除。该程序再次启动后将重新列出。`, '不再使用')) return
  await perform(() => call('POST', '/api/system-health/forget', { id }), '已不再列出')
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column">
        <section class="card">
          <PageTitle><StateTag v-bind="words.HealthLevel[data.state]" /> <span class="hint">{{ shortText(data.at) }}，每半分钟更新</span></PageTitle>
          <ul v-if="unhealthyParts.length" class="unmarked gap-below">
            <li v-for="(part, at) in unhealthyParts" :key="at" :class="part.state">
              <b>{{ part.name }}：{{ part.figure }}</b> <span v-if="part.machine" class="code">{{ part.machine }}</span>
              {{ part.advice }} <RouterLink v-if="part.path" :to="part.path">去处理 ›</RouterLink>
            </li>
          </ul>
          <div class="tiles"><HealthTile v-for="part in data.parts" :key="part.name" :part="part" /></div>
          <p v-if="!data.alarmsHeard" class="hint gap-above">
            系统告警目前仅显示在待办中。如需在下班后接收，请在<RouterLink to="/messages/mine">消息订阅</RouterLink>中勾选“系统告警”。
          </p>
        </section>
        <HealthCurves />
        <section v-if="data.standbys.length" class="card">
          <h2>数据库备库</h2>
          <div class="tiles">
            <p v-for="(standby, at) in data.standbys" :key="at" class="in-row">
              <b class="code">{{ standby.name }}</b> <StateTag v-bind="words.StandbyState[standby.state]" />
              <span v-if="standby.lagBytes === 0" class="hint">无滞后</span>
              <span v-else-if="standby.lagBytes !== null" class="hint">
                落后 {{ sizeText(standby.lagBytes) }}{{ standby.lagSeconds === null ? '' : `，${numberText(standby.lagSeconds, 2)} 秒` }}
              </span>
            </p>
          </div>
        </section>
        <section v-for="(program, at) in data.programs" :key="at" class="card">
          <h2>
            {{ data.programs.length === 1 ? '程序' : at ? '其他程序' : '当前程序' }}
            <StateTag v-for="role in program.roles" :key="role" :word="roleWords[role] ?? role" tone="blue" />
            <StateTag v-if="program.silent" word="无响应" tone="bad" />
            <span class="hint">
              {{ program.roles.length ? '名称' : '服务器' }} <span class="code">{{ program.machine }}</span>
              · 版本 <span class="code">{{ program.version }}</span> · {{ shortText(program.startedAt) }} 启动
              {{ at ? `· ${shortText(program.at)} 报告` : '' }}
            </span>
            <el-button v-if="program.silent" size="small" @click="forgetProgram(program.id, program.machine)">不再使用</el-button>
          </h2>
          <div class="tiles"><HealthTile v-for="part in program.parts" :key="part.name" :part="part" /></div>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
h1, h2 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin-bottom: var(--gap-3); } h1 .hint, h2 .hint { font-weight: 400; }
li { margin-bottom: var(--gap-1); padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--near); background: #fdf6e3; }
li.faulty { border-color: var(--overdue); background: #fbeeec; } li b { margin-right: var(--gap-2); }
.tiles { display: grid; grid-template-columns: repeat(auto-fit, minmax(190px, 1fr)); gap: var(--gap-3); }
</style>
