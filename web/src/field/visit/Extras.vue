<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { bottleOf, labelOf } from '@/features/matters/samples/labels'
import { beginSample } from '@/features/matters/samples/sampling'
import { isoText, unitText } from '@/ui/format'
import { now } from '../link/clock'
import { blankMeasurement, blankNoise, changed } from '../notebook/gauge'
import type { Notebook } from '../notebook/notebook'
import { listed, type Content } from '../notebook/notes'
import { readCode } from '../scan/codes'
import Scanner from '../scan/Scanner.vue'
import { pack } from '../tasks/pack'
import Entry from '../ui/Entry.vue'
import Icon from '../ui/Icon.vue'
import { Hindrance } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import Capture from './Capture.vue'
import Gauge from './Gauge.vue'
import Glimpse from './Glimpse.vue'
import SampleCard from './SampleCard.vue'

/** Entries outside the checklist: further measurements, samples, and corrections that the party makes on the spot. */
const { book } = defineProps<{ book: Notebook }>()
type List = 'measurements' | 'samples' | 'putRight'
type Item<L extends List> = NonNullable<Content[L]>[number]
const c = computed(() => book.visit.content)
const scanning = ref(false)
const moment = () => isoText(now())

const add = <L extends List>(list: L, item: Item<L>) => book.write(was => ({ [list]: [...was[list] ?? [], item] }))
const change = <L extends List>(list: L, at: number, to: (was: Item<L>) => Partial<Item<L>>) =>
  book.write(was => ({ [list]: was[list]!.map((one, index) => index === at ? { ...one, ...to(one) } : one) }))
// Removes an item from a list. The note that added the item stays in the notebook.
const removeItem = (list: List, at: number) => book.write(was => ({ [list]: (was[list] as unknown[]).filter((_, index) => index !== at) }))

const limitedFactors = book.setting.job.outlets.flatMap(outlet => outlet.factors.filter(factor => factor.bound).map(factor => ({ outlet, factor })))
// A further point of the same visit has the same standard, first calibration and weather, but its own background and peak.
function addNoise() {
  const previous = c.value.measurements.flatMap(one => one.gauging?.noise ?? []).pop()
  const what = { point: '厂界外1米', item: '等效声级', unit: 'dB(A)' }
  return add('measurements', blankMeasurement(c.value.measurements, moment(), what, { noise: { ...blankNoise, ...previous, background: null, peak: null } }))
}
function addMeasurement(event: Event) {
  const select = event.target as HTMLSelectElement
  const { outlet, factor } = limitedFactors[Number(select.value)] ?? {}
  const isNoise = select.value === 'noise'
  select.value = ''
  if (isNoise) return addNoise()
  const what = { point: outlet?.name ?? '', item: factor?.name ?? '', unit: factor?.unit ?? '' }
  return add('measurements', blankMeasurement(c.value.measurements, moment(), what, { outletId: outlet?.id ?? null, factor: factor?.code ?? null }))
}

const choices = computed(() => {
  const all = pack.value?.sampling
  return all ? { ...all, outlets: all.outlets.filter(one => one.enterpriseId === book.setting.job.enterpriseId) } : undefined
})
// A record with a sample cannot say that nothing was found, so that conclusion is taken back.
function addSample(bottle: string) {
  if (bottle && c.value.samples?.some(one => bottleOf(one.bottle) === bottleOf(bottle))) throw new Hindrance('该样品瓶已登记。')
  scanning.value = false
  return book.write(was => ({
    samples: [...was.samples ?? [], beginSample(labelOf(bottle), moment(), was.samples?.slice(-1)[0], was, choices.value)],
    found: was.found || null,
  }))
}
function onScanned(text: string) {
  const code = readCode(text)
  if (code.kind !== 'bottle') throw new Hindrance('该标签不是样品瓶标签。')
  return addSample(code.bottle)
}

const photos = computed(() => listed(book.visit).filter(one => one.medium === 'photo'))
const subjectOf = ({ point, bottle }: Item<'samples'>) => `在${point}采集的样品${bottle}`
const photoOf = (sha256: string) => photos.value.find(one => one.sha256 === sha256)
const hashOf = (fileId: string) => book.visit.exhibits.find(one => one.fileId === fileId)!.sha256
const updateCorrection = (at: number, to: Partial<Schemas['PutRight']>) => change('putRight', at, () => to)
</script>

<template>
  <Screen title="测量、采样、当场改正" :back="`/visits/${book.id}`">
    <div class="pad">
      <template v-for="(one, at) in c.measurements" :key="`${at} ${c.measurements.length}`">
        <RouterLink v-if="one.gauging?.itemId" :to="`/visits/${book.id}/questions/${one.gauging.itemId}`" class="card">
          {{ one.point }}，{{ one.item }} {{ one.value }} {{ unitText(one.unit) }}
        </RouterLink>
        <section v-else class="card">
          <div class="line"><h3>测量 {{ one.point }}</h3><button type="button" class="plain" @click="removeItem('measurements', at)">划掉</button></div>
          <template v-if="!one.gauging?.outletId">
            <Entry label="点位" :value="one.point" :save="point => change('measurements', at, () => ({ point }))" />
            <div class="pair">
              <Entry label="项目" :value="one.item" :save="item => change('measurements', at, () => ({ item }))" />
              <Entry label="单位" :value="one.unit" :save="unit => change('measurements', at, () => ({ unit }))" />
            </div>
          </template>
          <Gauge :book="book" :measurement="one" :change="to => change('measurements', at, was => changed(was, to(was), moment()))" />
        </section>
      </template>
      <label class="field">
        添加测量
        <select @change="addMeasurement">
          <option value="">选择排放口和项目</option>
          <option v-for="({ outlet, factor }, at) in limitedFactors" :key="at" :value="at">{{ outlet.name }}，{{ factor.name }}</option>
          <option value="noise">噪声</option>
          <option :value="-1">其他点位或项目</option>
        </select>
      </label>

      <SampleCard v-for="(one, at) in c.samples" :key="one.at" :sample="one" :content="c" :choices="choices" :change="to => change('samples', at, to)"
        @remove="removeItem('samples', at)">
        <Capture v-if="one.bottle && one.point" :book="book" medium="photo" word="拍样品和封条" :subject="subjectOf(one)" proves="现场采样和样品封存的情况" />
        <div v-for="photo in photos.filter(each => each.subject === subjectOf(one))" :key="photo.fileId" class="line">
          <Glimpse :book="book" :exhibit="photo" />
        </div>
      </SampleCard>
      <Scanner v-if="scanning" @read="onScanned" />
      <div class="pair">
        <button type="button" class="button" @click="scanning = !scanning"><Icon name="scan" />扫样品瓶</button>
        <button type="button" class="button" @click="addSample('')">手填样品</button>
      </div>

      <section v-for="(one, at) in c.putRight" :key="`${at} ${c.putRight?.length}`" class="card">
        <div class="line"><h3>当场改正</h3><button type="button" class="plain" @click="removeItem('putRight', at)">划掉</button></div>
        <Entry label="改正内容" :value="one.what" :lines="2" :save="what => updateCorrection(at, { what })" />
        <div v-if="photoOf(one.before)" class="line"><Glimpse :book="book" :exhibit="photoOf(one.before)!" /><span class="hint">改正前</span></div>
        <template v-else>
          <Capture :book="book" medium="photo" word="拍改正前" subject="改正前的情况" :proves="one.what || '检查时存在的问题'"
            @stored="id => updateCorrection(at, { before: hashOf(id) })" />
          <div class="chips earlier">
            <button v-for="photo in photos" :key="photo.fileId" type="button" class="plain" :aria-label="`使用已拍照片：${photo.subject}`"
              @click="updateCorrection(at, { before: photo.sha256 })"><Glimpse :book="book" :exhibit="photo" /></button>
          </div>
        </template>
        <div v-if="photoOf(one.after)" class="line"><Glimpse :book="book" :exhibit="photoOf(one.after)!" /><span class="hint">改正后</span></div>
        <Capture v-else :book="book" medium="photo" word="拍改正后" subject="改正后的情况" proves="被检查人当场改正"
          @stored="id => updateCorrection(at, { after: hashOf(id), at: moment() })" />
      </section>
      <button type="button" class="button" @click="add('putRight', { what: '', before: '', after: '', at: moment() })"><Icon name="plus" />对方已当场改正</button>
    </div>
    <template #actions>
      <RouterLink :to="`/visits/${book.id}${$route.query.then === 'facts' ? '/facts' : ''}`" class="button filled">完成</RouterLink>
    </template>
  </Screen>
</template>

<style scoped>
.earlier { flex-wrap: nowrap; overflow-x: auto; }
.earlier > * { flex: none; }
</style>
