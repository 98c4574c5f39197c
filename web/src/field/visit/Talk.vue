<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Schemas } from '@/api/served'
import { offered } from '@/features/matters/inspections/questionBanks'
import { halfWidth, isoText, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { isMistyped } from '../notebook/lacks'
import type { Notebook } from '../notebook/notebook'
import { banks } from '../tasks/banks'
import Entry from '../ui/Entry.vue'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import Step from './Step.vue'

/** 询问 (DOC05), one person at a time, with the questions that the findings call for. */
type Talk = Schemas['Interview']
const { book } = defineProps<{ book: Notebook }>()
const [at, router, here] = [Number(useRoute().params.at), useRouter(), `/visits/${book.id}`]
const c = computed(() => book.visit.content)
const talk = computed(() => c.value.interviews[at])
const otherOpenIndex = computed(() => c.value.interviews.findIndex((one, index) => index !== at && !one.to))
const isChoosing = ref(false)

const change = (to: (was: Talk) => Partial<Talk>) =>
  book.write(was => ({ interviews: was.interviews.map((one, index) => index === at ? { ...one, ...to(one) } : one) }))
const updateRow = (index: number, to: Partial<Talk['rows'][number]>) =>
  change(was => ({ rows: was.rows.map((one, place) => place === index ? { ...one, ...to } : one) }))
const begin = () => book.write(was => {
  const contactFields = was.interviews.length === 0 ? { person: was.siteContact, identity: was.siteContactIdentity, duty: was.siteContactDuty } : {}
  const newTalk = { person: '', identity: '', duty: '', place: was.place, from: isoText(now()), to: null, rightsTold: true, rows: [], ...contactFields }
  return was.interviews.length > at ? {} : { interviews: [...was.interviews, newTalk] }
})

async function ask(question: string) {
  isChoosing.value = false
  await change(was => ({ rows: [...was.rows, { asked: question, answered: '' }] }))
}

async function end(nextPath = here) {
  await change(was => ({ to: was.to ?? isoText(Math.max(now(), toMillis(was.from!) + 1)), rows: was.rows.filter(one => one.asked || one.answered) }))
  await router.replace(nextPath)
}

async function removeTalk() {
  await book.write(was => ({ interviews: was.interviews.filter((_, index) => index !== at) }))
  await router.replace(here)
}

const offeredBanks = computed(() => offered(banks.value, book.form, c.value.answers))
</script>

<template>
  <Screen :title="isChoosing ? '选择问题' : `询问${talk?.person ?? ''}`" :back="here">
    <div v-if="!talk" class="pad">
      <p v-if="otherOpenIndex >= 0" class="note">询问应当个别进行。请先结束对{{ c.interviews[otherOpenIndex]!.person || '上一位被询问人' }}的询问。</p>
      <Step title="先告知">
        <p>我们是生态环境执法人员，证件已经出示。现依法向你询问，请如实回答，作伪证要承担法律责任。你有权陈述、申辩，有权申请我们回避，有权核对笔录并要求更正。</p>
      </Step>
    </div>
    <div v-else-if="isChoosing" class="pad">
      <details v-for="bank in offeredBanks" :key="bank.id" class="rows card" :open="bank.pointedTo || !bank.violationCodes.length">
        <summary class="row"><b class="grow">{{ bank.title }}</b><span v-if="bank.pointedTo" class="near">与发现的问题有关</span></summary>
        <button v-for="text in bank.questions.filter(one => !talk!.rows.some(had => had.asked === one))" :key="text" type="button" class="row"
          @click="ask(text)">
          {{ text }}
        </button>
      </details>
    </div>
    <div v-else class="pad">
      <Step title="被询问人" :at="talk.from">
        <div class="pair">
          <Entry label="姓名" :value="talk.person" :save="person => change(() => ({ person }))" />
          <Entry label="职务" :value="talk.duty" :save="duty => change(() => ({ duty }))" />
        </div>
        <Entry label="身份证件号码" :value="talk.identity" :save="typed => change(() => ({ identity: halfWidth(typed) }))" />
        <b v-if="isMistyped(talk.identity)" class="bad">身份证号码校验不对，请对照证件核对。</b>
        <Entry label="询问地点" :value="talk.place" :save="place => change(() => ({ place }))" />
      </Step>
      <section v-for="(one, index) in talk.rows" :key="index" class="card">
        <Entry :label="`问 ${index + 1}`" :value="one.asked" :lines="2" :save="typed => updateRow(index, { asked: typed })" />
        <Entry :label="`答 ${index + 1}，照原话记`" :value="one.answered" :lines="3" :save="answered => updateRow(index, { answered })" />
      </section>
      <div class="pair">
        <button v-if="banks.length" type="button" class="button" @click="isChoosing = true"><Icon name="list" />从题库选</button>
        <button type="button" class="button" @click="ask('')"><Icon name="plus" />自拟问题</button>
      </div>
      <button v-if="!talk.rows.some(one => one.answered)" type="button" class="plain" @click="removeTalk">取消询问</button>
    </div>
    <template #actions>
      <button v-if="!talk" type="button" class="button filled" :disabled="otherOpenIndex >= 0" @click="begin">已告知，开始询问</button>
      <button v-else-if="isChoosing" type="button" class="button" @click="isChoosing = false">取消选择</button>
      <template v-else>
        <button v-if="!talk.to && c.found === null && !c.awaitsResults" type="button" class="button" @click="end(`${here}/facts`)">询问完毕，填写结论</button>
        <button type="button" class="button filled" @click="end()">{{ talk.to ? '完成' : '询问结束' }}</button>
      </template>
    </template>
  </Screen>
</template>

<style scoped>
details.card { display: block; }
button.row { display: block; }
</style>
