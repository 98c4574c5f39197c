<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import ListLead from '@/ui/list/ListLead.vue'
import StateTag from '@/ui/StateTag.vue'
import { paperDate } from '@/ui/format'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { optionsOf, type StateWord } from '@/ui/tone'
import ConfirmRules from './ConfirmRules.vue'
import LawChecked from './LawChecked.vue'
import { confirmWord, ruleStates, ruleTabs, type RuleRow } from './rule'

const session = useSession()
const { data: kinds } = useLoad(() => get('/api/rules/kinds'))
const waitingRules = (rows: readonly RuleRow[]) => rows.filter(rule => rule.state === 'waiting')
const confirming = ref<InstanceType<typeof ConfirmRules>>()

const neededRules = useLoad(async () => (session.may('confirmRules') ? get('/api/rules/needed') : []))
useLive('rules', () => void neededRules.reload())
const blockingCount = computed(() => neededRules.data.value?.filter(rule => rule.state === 'waiting').length)
/** Only a rule that must be confirmed before the first case stands out. */
function stateOf({ state, digest }: RuleRow): StateWord {
  if (state !== 'waiting') return ruleStates[state]
  return neededRules.data.value?.some(rule => rule.digest === digest) ? { word: '须先确认', tone: 'bad' } : { ...ruleStates.waiting, tone: 'plain' }
}
</script>

<template>
  <ListPage name="rules" path="/api/rules" row-key="digest" :states="ruleTabs" search-for="名称、文号、种类" :by-division="false"
    :selectable="session.may('confirmRules')" :row-path="row => `/rules/${row.digest}`" :row-title="row => row.title"
    :shows="['title', 'state', 'kindWord', 'document', 'edition', 'standing', 'inForceFrom', 'trust']"
    :looks="{
      edition: { text: row => `第${row.edition}版` }, trust: { kind: 'state', words: words.Provenance, text: row => row.provenance },
      inForceFrom: { kind: 'text', minWidth: 136, text: row => paperDate(row.inForceFrom) },
    }"
    :empty="{ title: '暂无规则', detail: '通用规则由系统内置，本地规则在“本地规则”中导入。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.kindWord" clearable filterable placeholder="种类" aria-label="种类" :options="optionsOf(kinds)" />
      <el-select v-model="filter.standing" clearable placeholder="效力" aria-label="效力" :options="optionsOf(words.LawStanding)" />
      <el-select v-model="filter.provenance" clearable placeholder="可信度" aria-label="可信度" :options="optionsOf(words.Provenance)" />
    </template>
    <template #above>
      <ListLead v-if="blockingCount" :says="`办案前只须确认其中 ${blockingCount} 项。`">
        <el-button type="primary" @click="$router.push('/rules/needed')">查看这 {{ blockingCount }} 项</el-button>
      </ListLead>
      <LawChecked class="note" />
      <p class="hint note">
        除了<RouterLink to="/rules/needed">办案前要确认的规则</RouterLink>，以下“待确认”的规则均无需立即办理；案件涉及时，相应规则将进入法制审核人员的待办。
      </p>
    </template>
    <template #cell-state="{ row }"><StateTag v-bind="stateOf(row)" /></template>
    <template #bulk="{ rows, reload }">
      <el-button type="primary" size="small" :disabled="!waitingRules(rows).length"
        @click="confirming?.begin(waitingRules(rows), reload)">{{ confirmWord(waitingRules(rows)) }} {{ waitingRules(rows).length }} 条</el-button>
    </template>
  </ListPage>
  <ConfirmRules ref="confirming" />
</template>

<style scoped>
.note { padding: var(--gap-2) var(--gap-4); }
</style>
