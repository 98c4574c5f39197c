<script setup lang="ts">
import { computed, ref } from 'vue'
import { partyWords } from '@/features/cases/ordinary/party'
import { asked, isFinding } from '@/ui/answers'
import { dateText, DAY, halfWidth } from '@/ui/format'
import { now } from '../link/clock'
import type { Notebook } from '../notebook/notebook'
import Entry from '../ui/Entry.vue'
import { holding, numerals, offered, sentencesOf, toggled, type Draft, type Wording } from './order'

/** The form for an order: against whom, for which violations, and what must be done by when. `facts` are the facts in the sealed record. */
const { book, facts, draft, wording, change } =
  defineProps<{ book: Notebook, facts: string, draft: Draft, wording: Wording, change: (to: (was: Draft) => Partial<Draft>) => Promise<void> }>()
const [searchText, isAdding] = [ref(''), ref(false)]
const words = computed(() => draft.form && partyWords[draft.form])
const codes = (book.form ? asked(book.form, book.visit.content.answers) : []).filter(isFinding).flatMap(one => one.question.violationCodes)
const hits = computed(() => offered(holding(wording, draft.form, dateText(now())), searchText.value, codes, facts)
  .filter(one => draft.acts.every(act => act.key !== one.key)).slice(0, searchText.value ? 20 : 5))
const acts = computed(() => draft.acts.map(act => ({ ...act, ground: wording.grounds.find(one => one.key === act.key) })))
const deadlines = [0, 3, 7, 15].map(days => ({ word: days ? `${days} 日` : '立即', day: days ? dateText(now() + days * DAY) : '' }))
const saver = (field: keyof Draft, clean = (entered: string) => entered) => (entered: string) => change(() => ({ [field]: clean(entered) }))
const setFacts = (key: string, newFacts: string) => change(was => ({ acts: was.acts.map(one => one.key === key ? { key, facts: newFacts } : one) }))
const sentences = computed(() => sentencesOf(facts))

async function toggle(key: string, sentence: string) {
  // On an iPhone a tap leaves the focus in the field, which would then keep showing its old text.
  if (document.activeElement instanceof HTMLTextAreaElement) document.activeElement.blur()
  await change(was => ({ acts: was.acts.map(one => one.key === key ? { key, facts: toggled(one.facts, sentence) } : one) }))
}

async function addAct(key: string) {
  const soleFacts = sentences.value.length === 1 ? facts : ''
  await change(was => ({ acts: [...was.acts.filter(one => one.key !== key), { key, facts: was.acts.length === 0 ? soleFacts : '' }] }))
  searchText.value = ''
  isAdding.value = false
}
</script>

<template>
  <div class="pad">
    <section class="card">
      <div class="line"><h3>当事人</h3><span class="hint">取自笔录</span></div>
      <div class="chips">
        <button v-for="(one, form) in partyWords" :key="form" type="button" class="chip" :aria-pressed="draft.form === form" @click="change(() => ({ form }))">
          {{ one.word }}
        </button>
      </div>
      <p class="hint">{{ words ? words.what : '请对照营业执照选择；如无执照，请选择自然人。' }}</p>
      <template v-if="words">
        <Entry :label="words.name" :value="draft.name" :save="saver('name')" />
        <template v-if="words.representative">
          <Entry label="统一社会信用代码" :value="draft.creditCode" :save="saver('creditCode', halfWidth)" />
          <Entry :label="words.representative" :value="draft.representative" :save="saver('representative')" />
        </template>
        <Entry v-if="draft.form === 'naturalPerson' || draft.form === 'individualBusiness'" label="身份证件号码" :value="draft.idNumber"
          :save="saver('idNumber', halfWidth)" />
        <Entry :label="words.address" :value="draft.address" :save="saver('address')" />
      </template>
    </section>
    <section v-for="act in acts" :key="act.key" class="card">
      <h3>{{ act.ground?.name ?? '该条已不在案由库中' }}</h3>
      <details v-if="act.ground">
        <summary>违反{{ act.ground.duty }}，查看条文</summary>
        <p v-for="line in act.ground.paragraphs" :key="line" class="hint">{{ line }}</p>
      </details>
      <div v-if="sentences.length > 1" class="chips" role="group" aria-label="笔录中的句子">
        <p class="hint">点选笔录中属于该项的句子：</p>
        <button v-for="one in sentences" :key="one" type="button" class="chip sentence" :aria-pressed="act.facts.includes(one)" @click="toggle(act.key, one)">
          {{ one }}
        </button>
      </div>
      <Entry label="该项的事实" :value="act.facts" :lines="3" :save="told => setFacts(act.key, told)" />
      <button type="button" class="plain" @click="change(was => ({ acts: was.acts.filter(one => one.key !== act.key) }))">移除该项</button>
    </section>
    <section v-if="isAdding || acts.length === 0" class="card">
      <label class="field"><h3>违法行为</h3><input v-model="searchText" type="search" placeholder="例如：危废、未批先建、扬尘"></label>
      <button v-for="one in hits" :key="one.key" type="button" class="row ground" @click="addAct(one.key)">
        <span class="grow"><b>{{ one.name }}</b><span class="hint">{{ one.penalty }}</span></span>
      </button>
      <p v-if="searchText && !hits.length" class="hint">未找到，请更换关键词。如案由库中没有，请立案后在案件中责令改正。</p>
    </section>
    <button v-else-if="acts.length < numerals.length" type="button" class="plain" @click="isAdding = true">添加其他违法行为</button>
    <section class="card">
      <Entry label="改正内容" placeholder="填写改正事项和应达到的要求" :value="draft.demand" :lines="3" :save="saver('demand')" />
      <p class="hint">停产、限产、关闭和查封须经审批，不得在此填写。</p>
      <div class="chips">
        <button v-for="one in deadlines" :key="one.word" type="button" class="chip" :aria-pressed="draft.mendBy === one.day" @click="saver('mendBy')(one.day)">
          {{ one.word }}
        </button>
      </div>
      <Entry v-if="draft.mendBy" label="改正期限" type="date" :value="draft.mendBy" :save="saver('mendBy')" />
      <Entry label="文号" placeholder="自动取号；纸质文书另印有编号时填写" :value="draft.number" :save="saver('number')" />
    </section>
  </div>
</template>

<style scoped>
.ground { padding-right: 0; padding-left: 0; }
.sentence { width: 100%; padding: 8px 12px; border-radius: 8px; text-align: left; }
summary { padding: 12px 0; }
h3 { color: var(--ink); }
</style>
