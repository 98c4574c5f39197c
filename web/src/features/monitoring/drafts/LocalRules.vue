<script setup lang="ts">
import { computed } from 'vue'
import { get, getAll } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'

/** 本地规则: for each kind of rule, the bureau's uploads, the drafts awaiting a second person's check, and what applies without an upload. */
const kinds = [
  { law: 'limits', key: 'emission-standard', name: '排放标准', without: '地方标准、本系统未收录的国家标准和修改单，均在此导入。' },
  { law: 'noise-emission', key: 'noise-standard', name: '噪声排放标准', without: '系统未内置 GB 12523-2025，导入后方可判定2026年起的建筑施工噪声。' },
  { law: 'plan-indicators', key: 'plan-targets', name: '规划指标', without: '可不设置；系统不会用其他城市的规划来衡量本单位。' },
  { law: 'enforcement-matters', key: 'enforcement-matters', name: '执法事项目录', without: '导入前使用本系统的样本目录。' },
  { law: 'complaint-rewards', key: 'reward-rule', name: '举报奖励标准', without: '本系统仅内置陕西省的标准，其他地区导入后方可提出奖励。' },
  { law: 'cards', key: 'card-rule', name: '黄红牌办法', without: '本系统仅内置陕西省的办法；如本地无该制度，无需导入。' },
]
const session = useSession()
const mayImport = computed(() => !load.data.value?.refused && ['confirmRules', 'editSources', 'dispatchTasks'].some(duty => session.may(duty)))
const load = useLoad(async () => {
  const [rules, drafts, needed, standards, { refused }] = await Promise.all([
    get('/api/rules/uploaded'), getAll('/api/rule-drafts', { state: 'draft' }), get('/api/rules/needed'), get('/api/standards'),
    get('/api/rules/area'),
  ])
  return { rules, drafts, waiting: needed.filter(rule => rule.state === 'waiting').length, standards, refused }
})
useLive('rules', () => void load.reload())
const ofKind = <T extends { kind: string }>(rows: readonly T[], law: string) => rows.filter(row => row.kind === law)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="local">
        <header class="card">
          <PageTitle />
          <p v-if="data.refused" class="hint">{{ data.refused }}</p>
          <p v-else class="hint">由执法负责人、监控中心、监管科室或法制审核用表格导入，另一名法制审核人员或局领导核对原文后施行。如填写有误，重新导入即可更正。</p>
          <p v-if="data.waiting" class="waits"><RouterLink to="/rules/needed">办案前还有 {{ data.waiting }} 项规则须由法制审核确认 ›</RouterLink></p>
        </header>
        <section v-for="kind in kinds" :key="kind.key" class="card" :aria-label="kind.name">
          <div class="head">
            <h2>{{ kind.name }}</h2>
            <el-button v-if="mayImport" @click="$router.push(`/rules/import?kind=${kind.key}`)">导入{{ kind.name }}</el-button>
          </div>
          <p v-if="!ofKind(data.rules, kind.law).length" class="hint">{{ kind.without }}</p>
          <ul class="unmarked">
            <li v-for="draft in ofKind(data.drafts, kind.law)" :key="draft.id">
              <StateTag word="待第二人核对" tone="near" /> <RouterLink :to="`/rule-drafts/${draft.id}`">{{ plainText(draft.title) }}</RouterLink>
              <span class="hint">{{ plainText(draft.document) }} · {{ draft.draftedByName }}提交</span>
            </li>
            <li v-for="rule in ofKind(data.rules, kind.law)" :key="rule.digest">
              <StateTag v-bind="words.LawStanding[rule.standing]" /> <RouterLink :to="`/rules/${rule.digest}`">{{ plainText(rule.title) }}</RouterLink>
              <span class="hint">{{ plainText(rule.document) }} · 自 {{ dayText(rule.inForceFrom) }} 起 · {{ rule.confirmedBy }}核对</span>
            </li>
          </ul>
          <details v-if="kind.law === 'limits'">
            <summary class="gap-above">当前可选用 {{ data.standards.length }} 项，其中 {{ data.standards.filter(one => one.changed).length }} 项需注意修改单或新版本</summary>
            <ul class="unmarked">
              <li v-for="one in data.standards" :key="one.standardNo">
                <RouterLink :to="{ path: '/rules', query: { q: one.standardNo } }">{{ plainText(one.standardNo) }} {{ plainText(one.title) }}</RouterLink>
                <template v-if="one.changed">
                  <StateTag :word="one.replaced ? '已被代替' : '请核对修改单'" tone="near" /> <span class="hint">{{ one.changed }}</span>
                </template>
              </li>
            </ul>
          </details>
        </section>
        <section class="card head">
          <div><h2>裁量基准</h2><p class="hint">本省的裁量表由执法负责人导入，法制审核确认。</p></div>
          <el-button @click="$router.push('/discretion')">打开裁量基准</el-button>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.local { display: flex; flex-direction: column; gap: var(--gap-3); max-width: 1180px; }
.head { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-3); }
.waits { margin-top: var(--gap-2); font-weight: 600; }
li { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1) var(--gap-2); padding: var(--gap-1) 0; }
</style>
