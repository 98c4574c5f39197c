<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import SuspectChart from './SuspectChart.vue'
import { daysText, effectOf, verbOf } from './suspects'

/** One station and cause: the curve, the decision on all or some of the pending hours, and earlier decisions. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const load = useFollowingLoad(() => get(`/api/site-suspects/${props.id}`))

const selection = ref<{ from?: string, to?: string, codes: string[] }>({ codes: [] })
watch(load.data, file => { selection.value = { from: file?.matter.firstDay, to: file?.matter.lastDay, codes: [] } })
const decideForm = ref({ open: false, valid: true })
const undoForm = ref({ open: false, decisionId: '' })
async function onDecided() {
  await load.reload()
  if (!load.data.value?.matter.hours) emit('done')
}
</script>

<template>
  <LoadState v-slot="{ data, data: { matter } }" :load="load">
    <div class="suspect">
      <header>
        <h2>{{ plainText(matter.name) }}：{{ words.SuspectCause[matter.cause].word }}</h2>
        <StateTag v-bind="words.SuspectState[matter.state]" />
        <RouterLink class="at-end" :to="`/sites/${matter.siteId}?to=${matter.lastDay}`">点位和逐时数据</RouterLink>
      </header>
      <p v-if="matter.hours">
        {{ daysText(matter) }}，{{ matter.factors }}共有 <b>{{ matter.hours }}</b> 个小时可疑。{{
          matter.state === 'waiting' ? `核实前不计入${matter.county}的排名和考核。` : '该站点不参与评价，不核实也不影响排名。' }}
      </p>
      <p class="hint">{{ data.rule }}</p>
      <SuspectChart :key="matter.id" :file="data" :from="selection.from ?? matter.firstDay" :to="selection.to ?? matter.lastDay" />
      <p v-if="matter.hours && (data.blocked || !session.may('reviewData'))" class="hint">{{ data.blocked ?? '请有数据审核权限的人员核实。' }}</p>
      <div v-else-if="matter.hours" class="tools no-print">
        <DayRange v-model:from="selection.from" v-model:to="selection.to" />
        <el-select v-if="data.factors.length > 1" v-model="selection.codes" multiple collapse-tags clearable placeholder="全部可疑因子" aria-label="待核实的因子"
          :options="data.factors" :props="{ value: 'code', label: 'name' }" />
        <el-button type="primary" @click="decideForm = { open: true, valid: true }">确认有效</el-button>
        <el-button @click="decideForm = { open: true, valid: false }">判为无效</el-button>
      </div>
      <h3 v-if="data.decisions.length">核实记录</h3>
      <p v-for="one in data.decisions" :key="one.id" :class="{ hint: one.undone }">
        {{ shortText(one.at) }} {{ one.byName }}将{{ daysText(one) }}{{ one.factors }}的 {{ one.hours }} 个小时{{ verbOf(one.valid) }}：{{ plainText(one.reason) }}
        <template v-if="one.undone">（{{ plainText(one.undone) }}）</template>
        <button v-else-if="!data.blocked && session.may('reviewData')" type="button" class="as-link" @click="undoForm = { open: true, decisionId: one.id }">
          撤销
        </button>
      </p>
    </div>
    <RequestForm v-model:open="decideForm.open" :path="`/api/site-suspects/${matter.id}/decide`" :title="`${plainText(matter.name)}的可疑数据`"
      :verb="verbOf(decideForm.valid)" :next="effectOf(decideForm.valid)" :extra-body="{ ...selection, valid: decideForm.valid, seenAt: data.seenAt }"
      @done="onDecided" />
    <RequestForm v-model:open="undoForm.open" :path="`/api/site-suspects/${matter.id}/undo`" title="撤销核实" verb="撤销核实" next="这些小时恢复为待核实。"
      :extra-body="{ decisionId: undoForm.decisionId }" @done="load.reload()" />
  </LoadState>
</template>

<style scoped>
.suspect { display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; padding: var(--gap-4); overflow-y: auto; }
.suspect > :deep(*) { flex: none; }
header, .tools { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.tools .el-select { width: 170px; }
.tools .el-button { margin: 0; }
</style>
