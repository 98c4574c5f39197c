<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import DateTimeText from '@/ui/DateTimeText.vue'
import FormField from '@/ui/FormField.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { perform, confirmAction } from '@/ui/feedback'
import SignaturePad from '@/ui/SignaturePad.vue'
import { plainText } from '@/ui/format'
import NowPicker from './NowPicker.vue'
import { othersAsked } from './othersAsked'
import { contentOf, partOf, parts, type RecordFileView } from './record'
import RefusalForm from './RefusalForm.vue'
import type { useRecord } from './useRecord'

/** End of the visit: what is still missing, signatures on exactly this text, and the seal. */
/** `held` says which photos are not in the record yet. */
const props = defineProps<{ file: RecordFileView, record: ReturnType<typeof useRecord>, held: string }>()
const emit = defineEmits<{ go: [part: string] }>()
const endedAt = defineModel<string | null>('endedAt', { required: true })

const activeSigner = ref('')
const partyName = ref(contentOf(props.file).siteContact)
const busy = ref(false)
const contentFaults = computed(() => props.record.faults.value.filter(fault => !fault.field.startsWith('signatures')))
const signatureOf = (personId: string) => props.file.signatures.find(one => one.personId === personId)
const party = computed(() => props.file.signatures.find(one => one.role === 'party'))
// Uses the content as typed, because the record is not reloaded after each save.
const interviewees = computed(() => othersAsked(props.record.content.value ?? contentOf(props.file)).map(name =>
  ({ name, signed: props.file.signatures.find(one => one.role === 'interviewee' && one.name === name) })))
const canSeal = computed(() => props.record.faults.value.length === 0)
const unsignedNames = computed(() => interviewees.value.filter(one => !one.signed).map(one => plainText(one.name)).join('、'))
const partTitle = (field: string) => parts.find(part => part.key === partOf(field))?.title

const sheet = shallowRef<Schemas['ReadPaperPaperSheet']>()
const isTextOpen = ref(false)
const isTextLoading = ref(false)

/** Shows the whole text as it will be printed, so that each signer can read it first. */
async function openFullText() {
  isTextLoading.value = true
  await props.record.settle()
  sheet.value = await perform(() => get(`/api/inspections/${props.file.id}/text`))
  isTextLoading.value = false
  isTextOpen.value = sheet.value !== undefined
}

function startSigning(who: string) {
  activeSigner.value = who
  partyName.value = props.record.content.value?.siteContact ?? ''
}

const emptySignature = { personId: null, name: null, fileId: null, refused: false, reason: null, witness: null }

type SignatureBody = Pick<Schemas['SignInspectionRequest'], 'role'> & Partial<Schemas['SignInspectionRequest']>
let signQueue = Promise.resolve()

// Sends signatures one after another, because each needs the record version that the previous one produced.
const sign = (who: string, body: SignatureBody) => (signQueue = signQueue.catch(() => {}).then(() => sendSignature(who, body)))

async function sendSignature(who: string, body: SignatureBody) {
  busy.value = true
  let done: unknown
  await props.record.change(async () => {
    done = await perform(
      () => call('POST', `/api/inspections/${props.file.id}/signatures`, { ...emptySignature, ...body, version: props.record.version.value }),
      '已记录签名',
    )
    busy.value = false
  })
  // The next signer may have begun meanwhile.
  if (done !== undefined && activeSigner.value === who) activeSigner.value = ''
}

async function seal() {
  if (!await confirmAction(`封存笔录 ${props.file.number}？封存后内容固定，只能另作补正；结果同时反馈给任务和线索。`, '封存')) return
  busy.value = true
  await props.record.settle()
  await perform(() => call('POST', `/api/inspections/${props.file.id}/seal`, { version: props.record.version.value }),
    '笔录已封存，结果已反馈')
  busy.value = false
  await props.record.again()
}
</script>

<template>
  <FormField v-slot="{ id }" field="endedAt" label="检查结束时间" required hint="填写后请当事人阅读全文，再签名；签名后如修改内容，签名将失效。">
    <NowPicker :id="id" v-model="endedAt" verb="检查结束" />
  </FormField>
  <el-button size="large" class="whole" :loading="isTextLoading" @click="openFullText">阅读全文</el-button>
  <el-drawer v-model="isTextOpen" size="min(900px, 100vw)" append-to-body :title="`笔录全文 ${file.number}`">
    <PaperSheet v-if="sheet" v-bind="sheet" />
  </el-drawer>
  <div v-if="contentFaults.length" class="lacking">
    <b>还有 {{ contentFaults.length }} 处需要补齐</b>
    <ul>
      <li v-for="fault in contentFaults" :key="fault.message">
        {{ fault.message }}
        <button v-if="partOf(fault.field) !== 'signatures'" type="button" class="as-link" @click="emit('go', partOf(fault.field))">
          去{{ partTitle(fault.field) }}
        </button>
      </li>
    </ul>
  </div>
  <section v-for="officer in file.crew" :key="officer.personId" class="signer">
    <h3>检查人 {{ plainText(officer.name) }}</h3>
    <p v-if="signatureOf(officer.personId)" class="signed in-row-wide">
      <img :src="`/api/files/${signatureOf(officer.personId)!.fileId}`" :alt="`${officer.name}的签名`">
      <DateTimeText :value="signatureOf(officer.personId)!.at" />
    </p>
    <SignaturePad v-else-if="activeSigner === officer.personId" :name="officer.name"
      :send="picture => sign(officer.personId, { role: 'officer', personId: officer.personId, fileId: picture.id })" />
    <el-button v-else size="large" :disabled="!endedAt" @click="startSigning(officer.personId)">签名</el-button>
  </section>
  <section class="signer">
    <h3>被检查人</h3>
    <p v-if="party?.refused" class="signed in-row-wide">
      {{ plainText(party.name) }}拒绝签名：{{ plainText(party.reason ?? '') }}；见证：{{ plainText(party.witness ?? '') }}
    </p>
    <p v-else-if="party" class="signed in-row-wide">
      <img :src="`/api/files/${party.fileId}`" :alt="`${party.name}的签名`">{{ plainText(party.name) }} <DateTimeText :value="party.at" />
    </p>
    <template v-else-if="activeSigner === 'party'">
      <FormField v-slot="{ id }" field="name" label="签名人姓名" required><el-input :id="id" v-model="partyName" /></FormField>
      <SignaturePad :name="partyName || '被检查人'" :send="picture => sign('party', { role: 'party', name: partyName, fileId: picture.id })" />
    </template>
    <RefusalForm v-else-if="activeSigner === 'refused'" :busy="busy" @noted="refusal => sign('refused', { role: 'party', refused: true, ...refusal })" />
    <div v-else class="row in-row">
      <el-button size="large" :disabled="!endedAt" @click="startSigning('party')">当事人签名</el-button>
      <el-button size="large" :disabled="!endedAt" @click="startSigning('refused')">拒绝签名</el-button>
    </div>
  </section>
  <section v-for="{ name, signed } in interviewees" :key="name" class="signer">
    <h3>被询问人 {{ plainText(name) }}</h3>
    <p v-if="signed" class="signed in-row-wide">
      <img v-if="signed.fileId" :src="`/api/files/${signed.fileId}`" :alt="`${name}的签名`">
      <template v-else>拒绝签名：{{ plainText(signed.reason ?? '') }}；见证：{{ plainText(signed.witness ?? '') }}</template> <DateTimeText :value="signed.at" />
    </p>
    <SignaturePad v-else-if="activeSigner === `asked ${name}`" :name="name"
      :send="picture => sign(`asked ${name}`, { role: 'interviewee', name, fileId: picture.id })" />
    <RefusalForm v-else-if="activeSigner === `refused ${name}`" :busy="busy"
      @noted="refusal => sign(`refused ${name}`, { role: 'interviewee', name, refused: true, ...refusal })" />
    <div v-else class="row in-row">
      <el-button size="large" :disabled="!endedAt" @click="startSigning(`asked ${name}`)">被询问人签名</el-button>
      <el-button size="large" :disabled="!endedAt" @click="startSigning(`refused ${name}`)">被询问人拒签</el-button>
    </div>
  </section>
  <el-button type="primary" size="large" class="seal" :disabled="!canSeal || held !== ''" :loading="busy" @click="seal">封存笔录</el-button>
  <p v-if="held" class="lacking" role="status">
    {{ held }}。<button type="button" class="as-link" @click="emit('go', 'photos')">去{{ partTitle('photos') }}</button>
  </p>
  <p v-if="!canSeal" class="hint">
    {{ contentFaults.length ? '补齐以上各项并完成签名后可封存。' : '签名齐全后可封存。' }}<template v-if="unsignedNames">被询问人{{ unsignedNames }}须签名，或记录拒签。</template>
  </p>
</template>

<style scoped>
.lacking { padding: var(--gap-3); border-radius: var(--radius); background: #fdf6e3; color: var(--near-text); font-size: 14px; }
.lacking ul { margin: 4px 0 0; padding-left: 1.4em; }
.signer { display: flex; flex-direction: column; align-items: stretch; gap: var(--gap-2); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.signer > .el-button { align-self: flex-start; }
.signed img { height: 64px; max-width: 220px; object-fit: contain; border: 1px solid var(--line); border-radius: var(--radius); background: #fff; }
.whole { align-self: flex-start; }
.seal { min-height: 52px; font-size: 17px; }
</style>
