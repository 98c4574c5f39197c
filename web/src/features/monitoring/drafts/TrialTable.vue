<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import ListPage from '@/ui/ListPage.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { tabsOf } from '@/ui/list/columns'
import type { Look } from '@/ui/list/declared'
import { changesOf, type Difference, type Trial } from './draft'

/** The trials of a draft, the progress of the running trial, and the differences found by the selected trial. */
const props = defineProps<{ draftId: string, trials: Trial[], ofClues: boolean }>()
const emit = defineEmits<{ lookAgain: [] }>()
const chosenId = ref<string>()
const shownTrial = computed(() => props.trials.find(trial => trial.id === chosenId.value) ?? props.trials.find(trial => trial.doneAt))
const isRunning = computed(() => props.trials.some(trial => !trial.doneAt))

const polling = useIntervalFn(() => emit('lookAgain'), 1500)
watch(isRunning, now => (now ? polling.resume() : polling.pause()), { immediate: true })

const changes = changesOf(props.ofClues)
const looks = {
  change: { kind: 'state', minWidth: 110, words: changes, text: row => row.change },
  factorName: { label: props.ofClues ? '模型' : '因子' },
  afterSentence: { label: '草案下的判定' },
} satisfies Record<string, Look<Difference>>
</script>

<template>
  <section class="card">
    <h2 class="gap-below">试算</h2>
    <p v-if="!trials.length" class="hint">尚未试算。试算按草案和现行规则分别判定历史数据，仅列出不同的结果。</p>
    <el-table v-else :data="trials" size="small" highlight-current-row @row-click="(row: Trial) => { if (row.doneAt) chosenId = row.id }">
      <TableColumn v-slot="{ row }" :of="trials" label="数据时段" width="210">{{ row.from }} 至 {{ row.to }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="trials" label="进度" min-width="180">
        <span v-if="row.doneAt">已完成 <DateTimeText :value="row.doneAt" /></span><el-progress v-else :percentage="Math.round(row.daysDone / row.days * 100)" />
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="trials" label="比较（项）" width="110" align="right">{{ row.compared }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="trials" label="不同（项）" width="110" align="right">{{ row.differing }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="trials" :label="changes.newly?.word" width="100" align="right">{{ row.newly }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="trials" :label="changes['no-longer']?.word" width="100" align="right">{{ row.noLonger }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="trials" label="申请人" width="100">{{ row.askedByName }}</TableColumn>
    </el-table>
  </section>
  <div v-if="shownTrial" class="differences">
    <ListPage :key="shownTrial.id" name="draft-differences" title="差异清单" :path="`/api/rule-drafts/${draftId}/trials/${shownTrial.id}`"
      :shows="['startAt', 'change', 'enterpriseName', 'outletName', 'factorName', 'before', 'after', 'afterSentence']" :looks="looks"
      row-key="position" :states="tabsOf(changes)" search-for="企业、排放口、因子" :by-division="false"
      :row-path="row => (ofClues ? `/findings?outletId=${row.outletId}` : `/outlets/${row.outletId}/verdicts`)"
      :empty="{ title: '暂无不同的结果', detail: '按草案和按现行规则判定结果不同的数据在此列出。' }" />
  </div>
</template>

<style scoped>
.differences { display: flex; min-height: 520px; }
</style>
