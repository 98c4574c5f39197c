<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import LookAtInformant from '@/features/matters/clues/LookAtInformant.vue'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { useAssistantOn } from '@/ui/assistant/useAssistant'
import { borderOf, type Place } from '@/ui/map/reach'
import RegionMap from '@/ui/RegionMap.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dateText, dayText, plainText, shortText } from '@/ui/format'
import { channelWord, codesGiven, type Beside, type Complaint, type Progress, type Proposal } from './complaint'
import StepCard from './StepCard.vue'

/** 来件: the complaint's text and place, and earlier complaints about that place. The informant is shown only after a purpose is stated. */
const props = defineProps<{ one: Complaint, beside: Beside, progress: Progress, suspects?: Proposal['suspects'] }>()
const session = useSession()
const divisions = useDivisions()
const pin = computed<Place | undefined>(() => {
  const { longitude, latitude } = props.one
  return longitude === null || latitude === null ? undefined : [longitude, latitude]
})
const bases = useLoad(() => get('/api/base-maps'), Boolean(pin.value))
const mapView = ref<string>()
watch(() => pin.value?.join(','), at => { mapView.value = at && `${at},14` }, { immediate: true })
const marks = computed(() => [
  ...pin.value ? [{ id: 'pin', lon: pin.value[0], lat: pin.value[1], label: '反映的位置', tone: 'blue' as const }] : [],
  ...(props.suspects ?? []).flatMap(({ id, name, longitude: lon, latitude: lat }, at) =>
    (lon === null || lat === null ? [] : [{ id, lon, lat, label: name, sign: String(at + 1), tone: 'accent' as const }])),
])
const place = computed(() => {
  const county = divisions.nameOf(props.one.division) ?? ''
  return props.one.place.includes(county) ? props.one.place : `${county} ${props.one.place}`
})
const kind = computed(() => {
  const word = words.Nuisance[props.one.kind].word
  return ['其他', word].includes(props.progress.element) ? word : `${props.progress.element} · ${word}`
})
const similarComplaints = computed(() => props.beside.like.filter(other => !props.progress.earlier.some(one => one.id === other.id)))
const isSealed = computed(() => props.one.named || props.beside.sealed)
const isAssistantOn = useAssistantOn()
async function noteSecrecy() {
  if (!await confirmAction(`如举报人要求保密或奖励，登记后${props.one.number}不再发送给智能助手，且无法撤销。`, '记下')) return
  await perform(() => call('POST', `/api/complaints/${props.one.id}/secrecy`), '已登记，该举报不再发送给智能助手')
}
</script>

<template>
  <StepCard :number="1" title="来件" stands="done" :note="`${(one.importedOn ? dateText : shortText)(one.receivedAt)} ${channelWord(one)}`">
    <p class="said words">{{ plainText(one.text) }}</p>
    <p v-if="`${one.text}${one.place}`.includes('***')" class="hint">*** 是隐去的举报人姓名、号码或住址。</p>
    <dl class="facts">
      <dt>事发地点</dt><dd>{{ plainText(place) }}</dd>
      <dt>问题类别</dt><dd>{{ kind }}</dd>
      <template v-if="one.lasting !== 'unsaid'"><dt>持续情况</dt><dd>{{ words.Lasting[one.lasting].word }}</dd></template>
      <template v-if="codesGiven.has(one.id)">
        <dt>查询码</dt><dd><b class="code">{{ codesGiven.get(one.id) }}</b> <span class="hint">查询码仅显示一次，举报人可凭此码在公开网站查询进度</span></dd>
      </template>
      <template v-if="isSealed || !one.importedOn">
        <dt>举报人</dt><dd>{{ !isSealed ? '本系统未登记姓名和电话；转办工单请到来源平台查看' : session.may('triageClues') ? '已封存，查看须填写用途，系统将予以记录' : '已封存，当前岗位无权查看' }}</dd>
      </template>
    </dl>
    <LookAtInformant v-if="session.may('triageClues') && isSealed" :id="one.id" of="complaints" :files="beside.files" class="look" />
    <p v-if="isAssistantOn && session.may('registerComplaints')"><button type="button" class="as-link" @click="noteSecrecy">登记保密要求</button></p>
    <template v-if="beside.files.length">
      <h3>照片和录像</h3>
      <div class="files in-row">
        <a v-for="file in beside.files" :key="file.id" :href="`/api/files/${file.id}`" target="_blank" rel="noopener">
          <img v-if="file.type.startsWith('image/')" :src="`/api/files/${file.id}`" :alt="plainText(file.name)">
          <span v-else>{{ plainText(file.name) }}</span>
        </a>
      </div>
    </template>
    <p v-if="beside.filesRemovedAt" class="hint">不予受理后保留期满，举报人上传的照片和录像已于 {{ dayText(beside.filesRemovedAt) }} 删除。</p>
    <RegionMap v-if="pin" v-model:look="mapView" class="map" :region="one.division.slice(0, 6)" label="反映的位置和周围 300 米" :marks="marks"
      :reach="[borderOf({ middle: pin, km: 0.3 })]" :base="bases.data.value?.[0]" />
    <div>
      <h3>该地点的历史投诉 <small class="hint">本件之前半年内{{ progress.earlier.length ? ` ${progress.earlier.length} 件` : '没有' }}</small></h3>
      <ul class="rows">
        <li v-for="other in progress.earlier" :key="other.id">
          <span>{{ dayText(other.receivedAt) }}</span>
          <RouterLink class="wide" :to="`/complaints/${other.id}`">{{ plainText(other.gist) }}</RouterLink><span class="end">{{ other.result }}</span>
        </li>
      </ul>
    </div>
    <div v-if="similarComplaints.length">
      <h3>可能是同一事项 <small class="hint">另有 {{ similarComplaints.length }} 件</small></h3>
      <ul class="rows">
        <li v-for="other in similarComplaints" :key="other.id">
          <span>{{ dayText(other.receivedAt) }}</span>
          <RouterLink class="wide" :to="`/complaints/${other.id}`">{{ other.number }}{{ other.metres === null ? '' : `，相距 ${other.metres} 米` }}</RouterLink>
          <span class="end">{{ words.ComplaintState[other.state].word }}</span>
        </li>
      </ul>
    </div>
  </StepCard>
</template>

<style scoped>
.words { padding: 10px var(--gap-3); border-radius: var(--radius); background: var(--page); }
h3 { margin-bottom: 4px; } h3 small { font-weight: 400; }
.look { margin-top: 0; }
.files img { height: 72px; border-radius: var(--radius); }
.map { height: 190px; min-height: 0; border: 1px solid var(--line); border-radius: var(--radius); overflow: hidden; }
</style>
