<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { plainText } from '@/ui/format'
import type { RowsWanted } from '../CheckRows.vue'

/** What a trial found: the three parts that add up to the whole, the parties of one part, and why rows cannot be judged. */
const props = defineProps<{ tried: Schemas['TryChecksTried'] }>()
const emit = defineEmits<{ open: [RowsWanted] }>()
const part = ref<Schemas['TrialPart']>('hit')
const chosenAt = ref(0)
watch(part, () => { chosenAt.value = 0 })
const share = computed(() => props.tried.shares.find(one => one.part === part.value)!)
const chosen = computed(() => share.value.first[chosenAt.value] ?? share.value.first[0])
const total = (key: 'parties' | 'rows') => props.tried.shares.reduce((sum, one) => sum + one[key], 0)
const headings = computed(() => (share.value.first[0]?.cells.length ? props.tried.headings : []))
const captions = { hit: '表述预览', unjudged: '原因', clean: '' }
const openParty = (sample: Schemas['TryChecksSample']) => emit('open', { part: part.value, party: sample.key, title: sample.party })

function adviseOn(reason: string) {
  if (reason.includes('名称相近')) return '如为同一单位，请在原表中统一名称或补上信用代码，再重新导入。'
  if (reason.includes('没有时刻')) return '该列仅精确到日，请改为按天比较。'
  if (reason.includes('地区和期间')) return '请补充导入该地区和期间的表；如只需对照现有名单，将“对照表须覆盖”改为“该表的最新一期”。'
  if (reason.endsWith('”未填写')) return '请补全原表后重新导入。如空值表示“否”（如“是否作废”），请点击“＋或”，增加该列“未填”的条件。'
  return reason.includes('没有可对照') ? '请核对对应的列，或补充导入对照表。' : '请补全原表后重新导入，或增加“已填”条件排除这些行。'
}
</script>

<template>
  <div class="bar" aria-hidden="true">
    <span v-for="one in tried.shares.filter(each => each.parties)" :key="one.part" :class="one.part" :style="{ flexGrow: one.parties }" />
  </div>
  <div class="shares">
    <button v-for="one in tried.shares" :key="one.part" type="button" :aria-pressed="one.part === part" @click="part = one.part">
      <i :class="one.part" />{{ words.TrialPart[one.part].word }} <b :class="`${one.part}-text`">{{ one.parties }}</b> 家
      <small class="hint">{{ one.rows }} 行</small>
    </button>
    <span class="hint">共 {{ total('parties') }} 家<small>{{ total('rows') }} 行</small></span>
  </div>
  <p v-for="note in tried.notes" :key="note" class="hint note">{{ plainText(note) }}</p>
  <div class="list" tabindex="0" role="group" :aria-label="`${words.TrialPart[part].word}的单位`">
    <table v-if="share.first.length" class="ruled">
      <thead><tr><th>单位</th><th v-for="heading in headings" :key="heading" class="number">{{ plainText(heading) }}</th></tr></thead>
      <tbody>
        <tr v-for="(one, at) in share.first" :key="at" :class="{ chosen: one === chosen }" @click="chosenAt = at">
          <td><button type="button" class="as-link" @click="chosenAt = at">{{ plainText(one.party) }}</button> <small class="hint">{{ one.period }}</small></td>
          <td v-for="(cell, column) in one.cells" :key="column" class="number">{{ plainText(cell) }}</td>
        </tr>
      </tbody>
    </table>
    <p v-else class="hint note">没有{{ words.TrialPart[part].word }}的单位。</p>
  </div>
  <div v-if="share.rows" class="preview">
    <p class="hint">
      <span class="grow">{{ captions[part] }}{{ share.first.length < share.parties ? `（仅列出前 ${share.first.length} 条）` : '' }}</span>
      <button v-if="chosen" type="button" class="as-link" @click="openParty(chosen)">该单位的原始行 ›</button>
      <button type="button" class="as-link" @click="emit('open', { part })">全部 {{ share.rows }} 行 ›</button>
    </p>
    <p v-if="chosen?.sentence">{{ plainText(`${chosen.party}${chosen.period}：${chosen.sentence}`) }}</p>
  </div>
  <section v-if="tried.reasons.length" class="reasons" aria-label="无法判断的原因">
    <h3>无法判断 <span class="hint">不计入命中或未命中</span></h3>
    <div v-for="reason in tried.reasons" :key="reason.text">
      <b>{{ plainText(reason.text) }}</b>
      <button type="button" class="as-link" @click="emit('open', { part: 'unjudged', reason: reason.text })">
        {{ reason.parties }} 家，{{ reason.rows }} 行 ›
      </button>
      <p class="hint">{{ adviseOn(reason.text) }}</p>
    </div>
  </section>
</template>

<style scoped>
.bar { display: flex; flex: none; gap: 2px; height: 10px; margin: var(--gap-3) var(--gap-3) var(--gap-1); }
.bar span { min-width: 4px; border-radius: 2px; }
.hit { background: var(--overdue); } .unjudged { background: var(--near); } .clean { background: var(--el-color-primary-light-5); }
.hit-text { color: var(--overdue-text); } .unjudged-text { color: var(--near-text); }
.shares { display: flex; flex-wrap: wrap; align-items: flex-end; gap: 0 var(--gap-3); padding: 0 var(--gap-3); }
.shares button { padding: 0 0 var(--gap-1); border: 0; border-bottom: 2px solid transparent; background: none; color: inherit; font: inherit; cursor: pointer; }
.shares button[aria-pressed="true"] { border-color: var(--accent); }
.shares i { display: inline-block; width: 9px; height: 9px; margin-right: var(--gap-1); border-radius: 2px; }
.shares b { font-size: 26px; } .shares small { display: block; font-size: 12px; }
.shares > span { margin-left: auto; padding-bottom: 6px; text-align: right; }
.note { padding: var(--gap-1) var(--gap-3); }
.list { flex: 1 1 auto; min-height: 90px; overflow: auto; border-top: 1px solid var(--line); }
th { position: sticky; top: 0; background: var(--page); }
td button { text-align: left; } td:first-child { min-width: 9em; } .number { padding-left: 0; }
td.number { min-width: 6em; }
.chosen { box-shadow: inset 3px 0 var(--accent); background: var(--accent-soft); }
.preview { padding: var(--gap-2) var(--gap-3); border-top: 1px solid var(--line); background: var(--page); overflow-wrap: anywhere; }
.preview .hint { display: flex; gap: var(--gap-3); }
.reasons { flex: none; max-height: 220px; overflow-y: auto; border-top: 1px solid var(--near); font-size: var(--text-table); }
.reasons h3 { padding: var(--gap-2) var(--gap-3); background: var(--el-color-warning-light-9); }
.reasons h3 .hint { font-weight: 400; }
.reasons div { padding: var(--gap-2) var(--gap-3); border-top: 1px solid var(--line); } .reasons b { margin-right: var(--gap-2); }
</style>
