<script setup lang="ts">
import { computed, defineAsyncComponent, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call, get, Problem } from '@/api/client'
import type { Answer } from '@/api/served'
import { attachments, words } from '@/api/words'
import { newId } from '@/ui/newId'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, sizeText } from '@/ui/format'
import { isMistypedPhone } from '@/ui/phone'
import { useDraft, useSentCodes } from './keptInTab'
import { sendFiles } from './sendFiles'

/** 投诉举报, anonymous, in three steps: what and where, what happened, and where the complaint goes. Pictures are uploaded once the complaint has its code. */
const RegionMap = defineAsyncComponent(() => import('@/ui/RegionMap.vue'))
const areaInfo = useLoad(() => get('/api/public/complaints/ground'))
const [route, router] = [useRoute(), useRouter()]
/** The step is stored in the URL, so that the phone's back key goes one step back. */
const step = computed(() => (model.value.place ? Number(route.query.step) || 1 : 1))
const goToStep = (to: number) => void router.push({ query: to > 1 ? { step: to } : {} })
const kinds = Object.entries(words.Nuisance) as [keyof typeof words.Nuisance, { word: string }][]
const durations = Object.entries(words.Lasting).filter(([key]) => key !== 'unsaid') as [keyof typeof words.Lasting, { word: string }][]
const emptyDraft = () => ({
  kind: 'smell' as keyof typeof words.Nuisance, place: '', text: '', lasting: 'now' as keyof typeof words.Lasting, division: '', phone: '', website: '',
  pin: null as [number, number] | null,
  /** A user who gets no response sends again; this key makes the server treat the repeat as the same complaint. */
  key: newId(),
  /** The number of chosen files that are not sent yet. A reload drops the files themselves. */
  fileCount: 0,
})
const model = useDraft(emptyDraft())
const pin = computed(() => model.value.pin)
const sentCodes = useSentCodes()
const destination = shallowRef<Answer<'/api/public/complaints/destination'>>()
const nearbySources = shallowRef<Answer<'/api/public/sources'>['items']>([])
const files = shallowRef<File[]>([])
watch(files, chosen => { model.value.fileCount = chosen.length })
const lostFiles = computed(() => model.value.fileCount > 0 && files.value.length === 0)
/** True if the map has no borders or sources to show. The place is then given by the phone's position or by the county. */
const isMapBlank = ref(false)
const fault = ref('')
const progressText = ref('')
/** The code of the complaint that was just sent. The address says so, and a reload shows the code again. */
const sentCode = computed(() => (route.query.step === 'sent' ? sentCodes.value[0] : undefined))
const marks = computed(() => (pin.value ? [{ id: 'pin', label: '此处', lon: pin.value[0], lat: pin.value[1], tone: 'bad' as const }] : []))
const summary = computed(() => [
  words.Nuisance[model.value.kind].word, words.Lasting[model.value.lasting].word, plainText(model.value.place), ...files.value.length
    ? [`${files.value.length} 个文件`] : [],
].join('，'))
const errorText = (thrown: unknown) => (thrown instanceof Problem ? thrown.title : '连接失败，请检查网络后重试。')

function pick(lon: number, lat: number) { [model.value.pin, model.value.division] = [[lon, lat], ''] }
function locateUser() {
  const failed = () => { fault.value = `未获取到位置，请${otherWays()}。` }
  if (!navigator.geolocation) failed()
  else navigator.geolocation.getCurrentPosition(at => pick(at.coords.longitude, at.coords.latitude), failed, { timeout: 15_000 })
}
const otherWays = () => (isMapBlank.value ? '选择区县' : '请在地图上点选大致位置，或选择区县')
const county = computed(() => areaInfo.data.value?.counties.find(one => destination.value?.division.startsWith(one.code)))
let pendingLookUp = Promise.resolve()
let lookUpFault = ''
watch([pin, () => model.value.division], () => { pendingLookUp = lookUp() }, { immediate: true })

async function lookUp() {
  fault.value = lookUpFault = ''
  if (!pin.value && !model.value.division) { destination.value = undefined; return }
  try {
    const at = pin.value && !model.value.division ? { longitude: pin.value[0], latitude: pin.value[1] } : { division: model.value.division }
    destination.value = await get('/api/public/complaints/destination', at)
    nearbySources.value = pin.value ? (await get('/api/public/sources', { size: 3, near: pin.value.join(',') })).items : []
  }
  catch (thrown) {
    destination.value = undefined
    fault.value = lookUpFault = errorText(thrown)
  }
}

function stepFault() {
  if (step.value === 1) return !model.value.place.trim() ? '请填写事发地点，例如：城关街道，水泥厂北门外。' : destination.value ? '' : lookUpFault || `请${otherWays()}。`
  return model.value.text.trim() ? phoneFault() : '请描述您看到、闻到或听到的情况。'
}
const phoneFault = () => (isMistypedPhone(model.value.phone) ? '手机号应为 11 位；如不留电话，请清空。' : '')
async function next() {
  await pendingLookUp
  fault.value = stepFault()
  if (!fault.value) goToStep(step.value + 1)
}
function chooseFiles(event: Event) {
  const chosen = [...(event.target as HTMLInputElement).files ?? []]
  const oversized = chosen.find(file => file.size > attachments.most)
  fault.value = oversized ? `“${oversized.name}”超过 ${sizeText(attachments.most)}，请截取关键的一段再选。` : ''
  const all = [...files.value, ...chosen.filter(file => file.size <= attachments.most)]
  files.value = all.slice(0, 9)
  if (all.length > 9) fault.value = `最多 9 个文件，后 ${all.length - 9} 个未添加。`
}
async function send() {
  progressText.value = '正在发送…'
  try {
    const { kind, place, text, lasting, website, key, division, phone } = model.value
    const { code } = await call('POST', '/api/public/complaints', {
      kind, place, text, lasting, website, key,
      division: division || null, longitude: pin.value?.[0] ?? null, latitude: pin.value?.[1] ?? null, phone: phone || null,
    })
    sentCodes.value = [code, ...sentCodes.value.filter(other => other !== code)]
    await router.replace({ query: { step: 'sent' } })
    model.value = emptyDraft()
    await uploadFiles()
  }
  catch (thrown) { fault.value = errorText(thrown) }
  progressText.value = ''
}
/** The complaint is already saved at this point, so a failed upload loses nothing and the file can be sent again. */
async function uploadFiles() {
  const all = files.value
  const outcome = await sendFiles(sentCodes.value[0]!, all, (at) => { progressText.value = `正在上传第 ${at + 1} 个文件，共 ${all.length} 个` })
  files.value = outcome.left
  fault.value = outcome.said
  progressText.value = ''
}
</script>

<template>
  <div v-if="sentCode" class="sent">
    <h1>提交成功</h1>
    <p>查询码 <b class="code">{{ sentCode }}</b></p>
    <p>请记录或截图保存。办理进度和答复可凭查询码在“<RouterLink :to="`/complaints?code=${sentCode}`">查投诉进度</RouterLink>”中查看。</p>
    <p v-if="progressText" role="status">{{ progressText }}</p>
    <p v-else-if="files.length"><span role="alert" class="fault gap-above">{{ fault }}</span> <button type="button" class="plain"
      @click="fault = ''; uploadFiles()">重新上传</button></p>
    <p v-else-if="lostFiles" class="fault gap-above">照片或录像尚未上传完毕，请在“查投诉进度”中补传。</p>
  </div>
  <div v-else class="two">
    <form @submit.prevent="step < 3 ? next() : send()">
      <p class="bar" role="img" :aria-label="`第 ${step} 步，共 3 步`"><i v-for="one in 3" :key="one" :class="{ on: one <= step }" /></p>
      <template v-if="step === 1">
        <p v-if="sentCodes.length" class="hint">您已提交的投诉，查询码：<RouterLink v-for="code in sentCodes" :key="code"
          :to="`/complaints?code=${code}`">{{ code }}　</RouterLink></p>
        <h1>问题类别和地点</h1>
        <div class="kinds" role="radiogroup" aria-label="问题类别">
          <button v-for="[key, { word }] in kinds" :key="key" type="button" role="radio" :aria-checked="model.kind === key"
            @click="model.kind = key">{{ word }}</button>
        </div>
        <h2>事发地点</h2>
        <p class="hint">{{ isMapBlank ? '请填写具体地点，再点击“用我的位置”或选择区县。' : '请在地图上点选大致位置，并在下方填写具体地点。' }}</p>
        <RegionMap v-if="areaInfo.data.value && !isMapBlank" class="map" :region="areaInfo.data.value.region" :marks="marks" picking label="点出位置" @pick="pick"
          @blank="isMapBlank = true" />
        <div class="where">
          <input class="grow" v-model="model.place" aria-label="事发地点" maxlength="200" placeholder="例如：水泥厂北门外">
          <button type="button" class="plain" @click="locateUser">用我的位置</button>
        </div>
        <p v-if="pin && destination" class="hint taken" role="status">已记下位置{{ county ? `，在${county.name}` : '。选择所在区县有助于加快办理' }}。</p>
        <label class="county">或选择区县
          <select v-model="model.division"><option value="">{{ isMapBlank ? '按我的位置' : '按地图上的位置' }}</option>
            <option v-for="one in areaInfo.data.value?.counties" :key="one.code" :value="one.code">{{ one.name }}</option></select></label>
      </template>
      <template v-else-if="step === 2">
        <h1>情况描述</h1>
        <textarea v-model="model.text" rows="6" maxlength="4000" aria-label="经过" placeholder="例如：这几天晚上八点以后，有刺鼻的气味，到半夜才散。" />
        <div class="kinds three" role="radiogroup" aria-label="持续情况">
          <button v-for="[key, { word }] in durations" :key="key" type="button" role="radio" :aria-checked="model.lasting === key"
            @click="model.lasting = key">{{ word }}</button>
        </div>
        <p class="photos gap-around"><b>照片或录像</b> <small>选填</small></p>
        <label class="plain file">添加照片或录像<input type="file" multiple accept="image/*,video/*" @change="chooseFiles"></label>
        <p v-if="files.length" class="hint">
          已选 {{ files.length }} 个：{{ files.map(file => plainText(file.name)).join('、') }} <button type="button" class="as-link" @click="files = []">重选</button>
        </p>
        <label>手机号 <small>选填，便于核实情况和领取举报奖励</small>
          <input v-model="model.phone" inputmode="tel" autocomplete="tel" maxlength="20"></label>
        <input v-model="model.website" class="trap" name="website" tabindex="-1" autocomplete="off" aria-hidden="true">
      </template>
      <template v-else>
        <h1>核对并提交</h1>
        <dl>
          <dt>您填写的内容</dt>
          <dd>{{ summary }} <button type="button" class="as-link" @click="goToStep(1)">改</button></dd>
          <dt>经过</dt><dd class="said written">{{ plainText(model.text) }} <button type="button" class="as-link" @click="goToStep(2)">改</button></dd>
          <template v-if="model.phone"><dt>电话</dt><dd>{{ model.phone }}</dd></template>
        </dl>
      </template>
      <p v-if="step > 1 && lostFiles" class="fault gap-above">页面已刷新，请在“情况描述”中重新添加照片或录像。</p>
      <p v-if="fault" role="alert" class="fault gap-above">{{ fault }}</p>
      <p class="acts">
        <button v-if="step > 1" type="button" class="plain" @click="router.back()">上一步</button>
        <button type="submit" class="main" :disabled="progressText !== ''">{{ progressText || (step < 3 ? '下一步' : '发送投诉') }}</button>
        <span v-if="step === 1" class="hint">还有 2 步，无需注册</span>
      </p>
    </form>
    <aside v-if="destination">
      <h2>会送到{{ destination.desk }}</h2>
      <ol>
        <li><b>发送后</b><p>获取查询码</p></li>
        <li><b>{{ dayText(destination.acceptBy) }}前</b><p>告知是否受理</p></li>
        <li><b>现场核查</b><p>凭查询码可查看每一步进展</p></li>
        <li><b>受理后 {{ destination.closeDays }} 天内</b><p>办结，并答复您</p></li>
      </ol>
      <p class="lock">您的身份对企业保密</p>
      <template v-if="nearbySources.length">
        <h3>附近企业已公开的情况</h3>
        <p v-for="one in nearbySources" :key="one.id"><RouterLink :to="`/sources/${one.id}`">{{ plainText(one.name) }}</RouterLink>　{{ one.standing }}</p>
      </template>
    </aside>
  </div>
</template>

<style scoped>
.two { display: grid; grid-template-columns: minmax(0, 1fr) 340px; gap: 48px; align-items: start; font-size: 16px; }
.sent { max-width: 620px; font-size: 16px; } .code { color: var(--ink); font-size: 26px; letter-spacing: 1px; }
.bar { display: flex; gap: 6px; margin: 0 0 var(--gap-4); } .bar i { flex: 1; height: 6px; border-radius: 3px; background: #d7e0dc; }
.bar .on { background: var(--accent); }
h1 { margin: 0 0 var(--gap-3); font-size: 28px; } h2 { margin: var(--gap-4) 0 var(--gap-2); font-size: 19px; } h3 { margin: var(--gap-4) 0 0; font-size: 16px; }
.kinds { display: grid; grid-template-columns: repeat(6, minmax(0, 1fr)); gap: var(--gap-2); }
.three { grid-template-columns: repeat(3, minmax(0, 1fr)); margin: var(--gap-3) 0; }
.kinds button { min-height: 52px; border: 1px solid #9fb0a9; border-radius: var(--radius); background: var(--surface); font-size: 16px; cursor: pointer; }
.kinds [aria-checked="true"] { border: 3px solid var(--accent); background: var(--accent-soft); font-weight: 600; }
form .map { height: 300px; min-height: 0; margin-top: var(--gap-2); }
.where { display: flex; gap: var(--gap-2); margin-top: var(--gap-3); }
input:not(.trap):not([type="file"]), textarea, select {
  width: 100%; min-height: 48px; padding: 10px 12px; border: 1px solid #82908a; border-radius: var(--radius); font: inherit; background: var(--surface);
}
.taken { margin-top: var(--gap-2); font-size: 15px; }
.county { display: flex; align-items: center; gap: var(--gap-3); margin-top: var(--gap-3); white-space: nowrap; color: var(--ink-2); }
label { display: block; margin-top: var(--gap-4); font-weight: 600; } .county { font-weight: 400; }
small { font-weight: 400; color: var(--ink-2); font-size: 14px; }
.file { position: relative; display: inline-grid; place-items: center; margin: 0; font-weight: 400; }
.file input { position: absolute; inset: 0; opacity: 0; cursor: pointer; } .file:focus-within { outline: 2px solid var(--accent); outline-offset: 2px; }
.trap { position: absolute; left: -4000px; width: 1px; }
.acts { display: flex; align-items: center; gap: var(--gap-3); margin-top: var(--gap-6); }
.main, .plain {
  min-height: 50px; padding: 0 28px; border: 2px solid var(--accent); border-radius: var(--radius); font-size: 17px; cursor: pointer; white-space: nowrap;
}
.main { background: var(--accent); color: #fff; font-weight: 600; } .plain { background: var(--surface); color: var(--accent); }
aside { padding: var(--gap-6); border-radius: var(--radius); background: var(--accent-soft); }
aside h2 { margin-top: 0; } ol { list-style: none; margin: 0; padding: 0 0 0 var(--gap-4); border-left: 2px solid #9cc1b5; }
li + li { margin-top: var(--gap-4); } li p { margin: 2px 0 0; color: var(--ink-2); }
.lock { margin: var(--gap-4) 0 0; padding: var(--gap-3); border-radius: var(--radius); background: var(--surface); }
dt { margin-top: var(--gap-3); font-weight: 600; } dd { margin: 4px 0 0; }
@media (max-width: 860px) {
  .two { grid-template-columns: minmax(0, 1fr); gap: var(--gap-6); } .kinds:not(.three) { grid-template-columns: repeat(4, minmax(0, 1fr)); }
  .main { flex: 1; } form .map { height: 240px; } .where .plain { padding: 0 var(--gap-3); }
}
</style>
