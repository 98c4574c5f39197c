<script setup lang="ts">
import { computed, ref } from 'vue'
import { outcomes, type Batch, type Row, type Tab } from './batch'
import JudgingProgress from './JudgingProgress.vue'
import UndoImport from './UndoImport.vue'

/** Shows what importing the batch will change, counted over all its rows, and the button that imports it. */
const props = defineProps<{ batch: Batch, busy: boolean }>()
const emit = defineEmits<{ take: [judge: boolean], download: [], undone: [], tab: [tab: Tab] }>()
const judge = ref(true)
const willJudge = computed(() => Boolean(props.batch.verdicts) && judge.value)
const counts = computed(() => props.batch.counts)
const parts = computed(() => (Object.keys(outcomes) as Row['outcome'][]).map(key => ({ key, word: outcomes[key], rows: counts.value[key] })))
const rowsToWrite = computed(() => props.batch.whole && props.batch.bad ? 0 : counts.value.added + counts.value.changed)
const footerHint = computed(() => {
  if (props.batch.whole) return props.batch.bad ? '该类表格只能整份导入：请确认各种写法，并在原文件中改正退回的行后重新上传' : '导入后为草案，经另一人核对原文后生效'
  return [
    counts.value.waiting && `未确认的 ${counts.value.waiting} 行暂时保留`,
    rowsToWrite.value && (props.batch.canBeUndone ? '导入后可整批撤销' : '导入后不能整批撤销，请先核对'),
  ].filter(Boolean).join('；')
})
</script>

<template>
  <section class="card changes" aria-label="导入变更预览">
    <div v-if="batch.total && !batch.verdicts" class="sums">
      <header><h3>导入变更预览</h3><span class="hint">{{ batch.taken ? '剩余' : '共' }} {{ batch.total }} 行</span></header>
      <div class="bar" aria-hidden="true">
        <i v-for="part in parts.filter(one => one.rows)" :key="part.key" :class="part.key" :style="{ flexGrow: part.rows }" />
      </div>
      <div class="parts">
        <button v-for="part in parts" :key="part.key" type="button" :disabled="!part.rows" @click="emit('tab', part.key)">
          <b>{{ part.rows }}</b><span><i :class="part.key" />{{ part.word }}</span>
        </button>
      </div>
    </div>
    <div class="then">
      <p v-for="effect in batch.effects" :key="effect.text"><b class="fault">{{ effect.rows }} 行{{ effect.text }}</b></p>
      <p v-if="counts.changed"><b>{{ counts.changed }} 行将更改已登记的内容</b>，原值列在下表</p>
      <p v-if="counts.refused && !batch.whole" class="hint">
        退回的 {{ counts.refused }} 行不影响其他行，<button type="button" class="as-link" @click="emit('download')">下载后改正 ›</button>
      </p>
      <p v-if="counts.known && batch.verdicts" class="hint">{{ counts.known }} 行已存在或无数值，跳过</p>
      <slot />
      <el-checkbox v-if="batch.verdicts && rowsToWrite" v-model="judge" :disabled="busy">导入后判定；近两天的超标下发督办单</el-checkbox>
      <JudgingProgress v-if="batch.verdicts && batch.taken" :id="batch.id" :key="batch.taken" />
      <footer>
        <span class="hint">{{ batch.total ? footerHint : '全部导入，无剩余行' }}</span>
        <UndoImport v-if="batch.taken && batch.canBeUndone" :id="batch.id" :kind="batch.kind" @done="emit('undone')" />
        <el-button v-if="rowsToWrite" type="primary" :loading="busy" @click="emit('take', willJudge)">
          导入{{ willJudge ? '并判定' : '' }}{{ counts.waiting ? '已确认' : '' }} {{ rowsToWrite }} 行
        </el-button>
      </footer>
    </div>
  </section>
</template>

<style scoped>
.changes { display: flex; flex-direction: column; min-width: 0; padding: 0; }
.changes:only-child { flex-flow: row wrap; } .changes:only-child > div { flex: 1 1 360px; border-bottom: 0; }
.sums, .then { padding: 10px 14px; } .sums { border-bottom: 1px solid var(--line); }
header { display: flex; align-items: baseline; gap: var(--gap-2); }
.bar { display: flex; height: 10px; margin: 10px 0 6px; overflow: hidden; border-radius: 2px; } .bar i { min-width: 4px; } .bar i + i { margin-left: 1px; }
.added { background: var(--el-color-primary-light-3); } .changed { background: var(--alarm-blue); } .known { background: #bcc4c0; }
.waiting { background: var(--near); } .refused { background: var(--overdue); }
.parts { display: flex; justify-content: space-between; }
.parts button { padding: 0; border: 0; background: none; color: var(--ink); text-align: left; cursor: pointer; }
.parts button:disabled { color: var(--ink-3); cursor: default; }
.parts b { display: block; font-size: 22px; line-height: 1.3; font-variant-numeric: tabular-nums; } .parts span { color: var(--ink-2); font-size: 12px; }
.parts i { display: inline-block; width: 10px; height: 10px; margin-right: 3px; border-radius: 2px; vertical-align: -1px; }
.then { display: flex; flex: 1; flex-direction: column; gap: 2px; font-size: 13px; }
footer { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin-top: auto; padding-top: var(--gap-2); }
footer .hint { flex: 1 1 120px; font-size: 12px; }
</style>
