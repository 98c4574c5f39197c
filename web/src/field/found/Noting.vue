<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { storing } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import { files, notebooks } from '../sending/held'
import Entry from '../ui/Entry.vue'
import Icon from '../ui/Icon.vue'
import { complain, Hindrance, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { isUnfinished } from '../vault/store'
import { reportsOnly } from '../vault/vault'
import Capture from '../visit/Capture.vue'
import Glimpse from '../visit/Glimpse.vue'
import Unfinished from '../visit/Unfinished.vue'
import { byName, type Source } from './near'
import { nobody } from './party'
import PartyEntries from './PartyEntries.vue'
import { colleagues, inspectNow, keepAsClue, note, ownCard, type Seen } from './sighting'
import { area } from './surroundings'
import Where from './Where.vue'

/** 现场发现: the page for recording a sighting on the spot. Each entry is stored on the phone as soon as it is made. */
const { book } = defineProps<{ book: Notebook }>()
const { busy, run } = useBusy()
const [sighting, content] = [computed(() => book.visit.sighted!), computed(() => book.visit.content)]
const isSaved = computed(() => notebooks.value.some(row => row.id === book.id))
const unfinished = computed(() => files.value.filter(file => file.notebookId === book.id && isUnfinished(file) && !storing.has(file.id)))
const similarSources = computed(() => sighting.value.enterpriseId ? []
  : byName(area.value?.sources ?? [], content.value.partyName, content.value.creditCode).slice(0, 3))
const me = computed(() => reportsOnly.value ? undefined : ownCard())
const urgencies = ['正在排放', '正在倾倒', '证据可能灭失', '当事人可能离开', '有环境安全隐患']
const [secondId, crew] = [ref(''), ref<HTMLElement>()]

const noteChange = (change: Partial<Seen>) => note(book, change).catch(complain)
const placeOf = (source: Source | undefined) => source?.party?.partyAddress || source?.name || ''

// A place copied from the previously picked source is replaced along with that source; a typed place stays.
function pickSource(source: Source | undefined) {
  const isPlaceTyped = content.value.place !== placeOf(area.value?.sources.find(one => one.id === sighting.value.enterpriseId))
  const write = { ...source ? { partyName: source.name, ...source.party } : nobody, place: isPlaceTyped ? content.value.place : placeOf(source) }
  note(book, { enterpriseId: source?.id ?? null, division: source?.division ?? '' }, write).catch(complain)
}

function abandon() {
  if (confirm('放弃本次记录？放弃后不登记线索，已记录的内容仍将上传至服务器留存。')) void run(() => book.add(() => ({ closed: true, abandoned: '记录人放弃' })))
}

// On some phones, tapping a button does not blur the focused field, and the last words typed must be saved first.
const finish = (action: () => Promise<unknown>) => run(async () => {
  (document.activeElement as HTMLElement | null)?.blur()
  await nextTick()
  if (storing.size > 0) throw new Hindrance('照片或录像正在保存，请稍后再试。')
  await action()
})

const inspect = () => finish(async () => {
  if (sighting.value.matter && (!secondId.value || !sighting.value.urgency)) crew.value?.scrollIntoView({ block: 'center' })
  await inspectNow(book, secondId.value)
})
</script>

<template>
  <Screen title="现场发现" back="/" white>
    <template #aside><span v-if="isSaved" class="hint">已存入手机</span></template>
    <Where :book="book" @pick="pickSource" />
    <section class="pad">
      <Unfinished v-for="row in unfinished" :key="row.id" :book="book" :row="row" />
      <div class="shots">
        <RouterLink v-for="(one, at) in book.visit.exhibits" :key="one.fileId" :to="`/visits/${book.id}/evidence/${one.fileId}`" class="shot"
          :aria-label="`查看第 ${at + 1} 份`">
          <Glimpse :book="book" :exhibit="one" /><b v-if="one.left">不填入</b>
        </RouterLink>
        <Capture :book="book" medium="photo" word="拍照" subject="现场" proves="发现时的现场情况" @stored="noteChange({})" />
        <Capture :book="book" medium="film" word="录像" subject="现场" proves="发现时的现场情况" @stored="noteChange({})" />
      </div>
      <h3>问题类别</h3>
      <div class="chips">
        <button v-for="{ code, name } in area?.elements" :key="code" type="button" class="chip" :aria-pressed="sighting.element === code"
          @click="noteChange({ element: code })">{{ name }}</button>
      </div>
      <Entry label="看到的情况" :value="sighting.matter" :lines="2" :save="matter => note(book, { matter })" placeholder="污染物或物品、数量、去向" />
    </section>
    <section class="pad">
      <h3>当事人</h3>
      <PartyEntries :party="content" :save="change => note(book, {}, change)">
        <div v-if="similarSources.length" class="rows card">
          <button v-for="one in similarSources" :key="one.id" type="button" class="row" @click="pickSource(one)">
            <span class="grow">{{ one.name }}<span class="hint">已登记</span></span><b class="good">选择该单位</b>
          </button>
        </div>
      </PartyEntries>
      <Capture v-if="!reportsOnly && content.partyForm !== 'naturalPerson'" :book="book" medium="photo" word="拍执照" subject="营业执照" proves="当事人的名称和登记情况" />
    </section>
    <section v-if="me" ref="crew" class="pad">
      <h3>当场制作笔录</h3>
      <label class="field">同行的执法人员
        <select v-model="secondId">
          <option value="">无，仅本人</option>
          <option v-for="one in colleagues()" :key="one.personId" :value="one.personId">{{ one.name }}（{{ one.unit }}）</option>
        </select>
      </label>
      <p class="hint">仅情况紧急时可先行检查，联网后自动报局领导补办审批。紧急原因：</p>
      <div class="chips">
        <button v-for="urgency in urgencies" :key="urgency" type="button" class="chip" :aria-pressed="sighting.urgency === urgency"
          @click="noteChange({ urgency })">
          {{ urgency }}
        </button>
      </div>
    </section>
    <p v-else-if="!reportsOnly" class="pad hint">手机中无您今日有效的执法证，只能保存线索。</p>
    <p v-if="isSaved" class="pad"><button type="button" class="plain" @click="abandon">放弃本次记录</button></p>
    <template #actions>
      <button type="button" class="button" :class="{ filled: !me }" :disabled="busy" @click="finish(() => keepAsClue(book))">
        {{ reportsOnly ? '上报' : '只存线索' }}
      </button>
      <button v-if="me" type="button" class="button filled" :disabled="busy" @click="inspect">立即制作笔录<Icon name="onward" /></button>
    </template>
  </Screen>
</template>

<style scoped>
section + section { gap: 10px; border-bottom: 1px solid var(--line); }
.shots { display: grid; grid-template-columns: repeat(4, minmax(0, 1fr)); gap: 8px; }
.shot { position: relative; }
.shot b { position: absolute; right: 0; bottom: 0; left: 0; background: var(--dark); color: #fff; text-align: center; }
.shots :deep(.glimpse) { width: 100%; }
.shots :deep(.button) { flex-direction: column; gap: 2px; height: 88px; padding: 0; }
</style>
