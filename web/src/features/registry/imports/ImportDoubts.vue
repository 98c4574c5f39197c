<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { plainText } from '@/ui/format'
import { answerTo, keyOf, WARNING_COLUMN, type Answer, type Batch, type Doubt } from './batch'

/** Lists the ambiguous words. A choice applies to all rows that contain the word, and can be changed again. */
const props = defineProps<{ batch: Batch, busy: boolean }>()
const emit = defineEmits<{ settle: [answers: Answer[], remember: boolean | null], rows: [doubt: Doubt] }>()
const remember = ref(false)
watch(() => props.batch.id, () => { remember.value = props.batch.doubts.some(doubt => doubt.remembered && doubt.column >= 0) }, { immediate: true })
const unlistedCount = computed(() => props.batch.counts.openWords - props.batch.doubts.filter(doubt => doubt.waiting).length)
const MOST_BUTTONS = 8
const isLong = (doubt: Doubt) => doubt.options.join('').length + doubt.options.length * 2 > 20
const choose = (doubt: Doubt, option: string) => emit('settle', [answerTo(doubt, option === doubt.chosen ? null : option)], remember.value || null)
const leaveOpen = '先空着'
const deferrable = computed(() => props.batch.doubts.filter(doubt => doubt.waiting && doubt.options.includes(leaveOpen)))
const leaveRestBlank = () => emit('settle', deferrable.value.map(doubt => answerTo(doubt, leaveOpen)), null)
// How many values would exceed a limit if an unknown flag were taken as valid.
const countOver = (doubt: Doubt) => doubt.waiting ? props.batch.verdicts?.overIfValid[doubt.typed] : undefined
const describePlace = ({ column }: Doubt) => props.batch.columns[column] ?? (column === WARNING_COLUMN ? '是否导入' : '未读取的列')
const stateText = (doubt: Doubt) => doubt.waiting ? '待您确认' : doubt.remembered ? '已记住' : doubt.chosen ? '已定' : '逐行确认'
</script>

<template>
  <section :class="['card', 'doubts', { narrow: batch.verdicts }]" aria-label="待确认的写法">
    <header><h3>待确认的写法</h3><span class="hint">确认一次，写法相同的行均按此保存</span></header>
    <ul>
      <li v-for="doubt in batch.doubts" :key="keyOf(doubt)" :class="{ open: doubt.waiting, long: isLong(doubt) }">
        <b class="state in-order small-text">{{ stateText(doubt) }}</b>
        <div>
          <b class="word">{{ doubt.typed ? `“${plainText(doubt.typed)}”` : '空单元格' }}</b>
          <p class="hint">
            {{ describePlace(doubt) }} · <button type="button" class="as-link" @click="emit('rows', doubt)">{{ doubt.rows }} 行</button>
          </p>
        </div>
        <p class="why muted small-text">
          {{ plainText(doubt.why) }}<b v-if="countOver(doubt) !== undefined">{{ countOver(doubt) ? `按正常数据计，其中 ${countOver(doubt)} 个值超标。`
            : '按正常数据计，无小时值超标。' }}</b>
        </p>
        <el-select v-if="doubt.options.length > MOST_BUTTONS" :model-value="doubt.chosen ?? undefined" filterable placeholder="请选择" :disabled="busy"
          :aria-label="`“${plainText(doubt.typed)}”的含义`" @change="(option: string) => choose(doubt, option)">
          <el-option v-for="option in doubt.options" :key="option" :value="option" :label="plainText(option)" />
        </el-select>
        <div v-else class="options" role="group" :aria-label="`“${plainText(doubt.typed)}”的含义`">
          <button v-for="option in doubt.options" :key="option" type="button" :aria-pressed="option === doubt.chosen" :aria-disabled="busy"
            @click="busy || choose(doubt, option)">{{ plainText(option) }}</button>
          <button v-if="doubt.rows > 1 && doubt.column >= 0" type="button" @click="emit('rows', doubt)">逐行选</button>
        </div>
      </li>
    </ul>
    <footer>
      <el-checkbox v-model="remember" :disabled="busy" @change="emit('settle', [], remember)">
        记住这些写法，本单位下次导入{{ batch.kindName }}时自动选择
      </el-checkbox>
      <el-button v-if="deferrable.length > 1" size="small" :disabled="busy" @click="leaveRestBlank">未确认的 {{ deferrable.length }} 种暂时留空</el-button>
      <span v-if="unlistedCount > 0" class="hint">还有 {{ unlistedCount }} 种，确认以上内容后列出</span>
    </footer>
  </section>
</template>

<style scoped>
.doubts { display: flex; flex-direction: column; min-width: 0; padding: 0; }
header, footer { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2); padding: 10px 14px; }
footer { justify-content: space-between; margin-top: auto; padding: var(--gap-1) 14px; }
ul { max-height: 290px; margin: 0; padding: 0; overflow: auto; border-top: 1px solid var(--line); list-style: none; }
li { display: grid; grid-template-columns: 56px minmax(110px, 200px) minmax(120px, 1fr) auto; align-items: center; gap: var(--gap-1) var(--gap-3);
  padding: 8px 14px 8px 11px; border-bottom: 1px solid var(--line); border-left: 3px solid var(--in-time); }
.open { border-left-color: var(--near); background: #fffaf0; } .open .state { color: var(--near-text); }
.word, .why { overflow-wrap: anywhere; }
li .el-select { width: 240px; }
.options { display: flex; flex-wrap: wrap; }
.options button { margin-left: -1px; padding: 3px 12px; border: 1px solid var(--el-border-color); background: var(--surface); color: var(--ink);
  font-size: 13px; text-align: left; cursor: pointer; }
.options button:first-child { border-radius: var(--radius) 0 0 var(--radius); } .options button:last-child { border-radius: 0 var(--radius) var(--radius) 0; }
.options button:hover { color: var(--accent); } .options [aria-disabled='true'] { cursor: progress; }
.options [aria-pressed='true'] { position: relative; border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.long .options { grid-column: 2 / -1; } .long .options.options button { margin: 0 var(--gap-1) var(--gap-1) 0; border-radius: var(--radius); }
.narrow li { display: flex; flex-direction: column; align-items: stretch; } .narrow .state { display: none; }
.narrow li > div:first-of-type { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--gap-2); }
.narrow .options.options button { margin: 0 var(--gap-1) var(--gap-1) 0; padding: 2px 8px; border-radius: var(--radius); }
.narrow footer .el-checkbox { height: auto; white-space: normal; } .narrow footer :deep(.el-checkbox__label) { font-size: 12px; line-height: 1.4; }
@media (max-width: 700px) { li { grid-template-columns: 48px 1fr; } .why, .options { grid-column: 2; } }
</style>
