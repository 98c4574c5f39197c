<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { othersAsked } from '@/features/matters/inspections/othersAsked'
import { minuteText, shortText } from '@/ui/format'
import { now } from '../link/clock'
import { storeFileWithNote } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import { refusalItem, signerOf, type Signing } from '../notebook/notes'
import { signCode } from '../scan/codes'
import Icon from '../ui/Icon.vue'
import Pad from '../ui/Pad.vue'
import { Hindrance, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { digest, utf8 } from '../vault/seal'
import Capture from './Capture.vue'
import Exchange from './Exchange.vue'

/** Collects the signatures and shows who has signed. Each signature covers the digest of the text that was read (办法30 art 28). */
const { book } = defineProps<{ book: Notebook }>()
const [router, visitPath] = [useRouter(), `/visits/${book.id}`]
const { busy, run } = useBusy()
const sheet = ref('')
if (book.visit.sheet) void digest(utf8(book.visit.sheet)).then(made => { sheet.value = made })
else void router.replace(`${visitPath}/read`)

const [pad, strokes] = [ref<InstanceType<typeof Pad>>(), ref<number[][]>([])]
const [isRefusing, onThisPhone, withWitness] = [ref(false), ref(!book.visit.colleague?.code), ref(false)]
const [reason, witness, witnessName] = [ref(''), ref(''), ref('')]
type Signer = Pick<Signing, 'role' | 'personId' | 'name'> & { word: string }
const signers = computed(() => {
  const { job } = book.setting
  const officer = ({ personId, name }: typeof book.colleague): Signer => ({ role: 'officer', personId, name, word: '检查人' })
  const all: Signer[] = [
    officer(job.crew.find(one => one !== book.colleague)!), officer(book.colleague),
    { role: 'party', personId: null, name: book.visit.content.siteContact, word: '现场负责人' },
    ...othersAsked(book.visit.content).map((name): Signer => ({ role: 'interviewee', personId: null, name, word: '被询问人' })),
  ]
  const witnessSignature = book.visit.signatures.find(one => one.role === 'witness')
  if (witnessSignature
    || withWitness.value) all.push({ role: 'witness', personId: null, name: witnessSignature?.name ?? witnessName.value.trim(), word: '见证人' })
  return all.map(one => ({ ...one, signed: book.visit.signatures.find(had => signerOf(had) === signerOf(one)) }))
})
const nextSigner = computed(() => signers.value.find(one => !one.signed))

function signatureNote(details: Partial<Signing>) {
  const { role, personId, name } = nextSigner.value!
  return { signed: { role, personId, name, sheet: sheet.value, fileId: null, strokes: [], reason: null, witness: null, code: null, ...details } }
}

function addSignature(details: Partial<Signing>) {
  const said = signatureNote(details)
  return book.add(() => said)
}

const sign = () => run(async () => {
  if (!nextSigner.value!.name) throw new Hindrance('请先填写见证人的姓名。')
  if (strokes.value.flat().length < 24) throw new Hindrance('笔画太少，请书写完整姓名。')
  await storeFileWithNote(book, await pad.value!.picture(nextSigner.value!.name), 'signature', null, fileId =>
    signatureNote({ fileId, strokes: strokes.value }))
  pad.value?.clear()
  strokes.value = []
})

const refuse = () => run(async () => {
  if (!reason.value.trim() || !witness.value.trim()) throw new Hindrance('请填写拒签的情况，以及见证人或录像情况。')
  await addSignature({ reason: reason.value.trim(), witness: witness.value.trim() })
  isRefusing.value = false
  reason.value = ''
})
</script>

<template>
  <Exchange v-if="sheet && nextSigner?.personId === book.colleague.personId && !onThisPhone" :book="book" title="同事签字" :back="visitPath"
    :code="signCode(book.setting.job.id, sheet)" :about="sheet" :does="`核对校验值 ${sheet.slice(0, 8)}，在本人手机上签字`" :take="code => addSignature({ code })">
    <button type="button" class="button" @click="onThisPhone = true">在此签名</button>
  </Exchange>
  <Screen v-else-if="sheet" title="签字" :back="visitPath">
    <template #aside><RouterLink :to="`${visitPath}/read`" class="plain">查看全文</RouterLink></template>
    <ul class="rows">
      <li v-for="one in signers" :key="signerOf(one)" class="row signer" :class="{ turn: one === nextSigner }">
        <span class="grow"><span><b>{{ one.name }}</b> <span class="hint">{{ one.word }}</span></span></span>
        <b v-if="one.signed" class="with-icon" :class="one.signed.reason ? 'near' : 'good'">
          <Icon name="done" />{{ one.signed.reason ? '拒签' : one.signed.code ? '已扫码签' : '已签' }} {{ minuteText(one.signed.at).slice(11) }}
        </b>
        <b v-else-if="one === nextSigner" class="with-icon good"><Icon name="pen" />请在下面签</b>
      </li>
    </ul>
    <div v-if="isRefusing" class="pad">
      <label class="field">拒签的情况<textarea v-model="reason" rows="3" /></label>
      <label class="field">见证人；如无见证人，请填写录像情况<input v-model="witness"></label>
      <Capture :book="book" medium="film" word="录制经过" :item-id="refusalItem" subject="当事人拒绝签名的经过" proves="笔录已宣读，当事人拒绝签名" />
    </div>
    <div v-else-if="nextSigner" class="pad">
      <p class="hint">本次签署的是刚阅读的笔录，内容如有改动，须重新签字。</p>
      <label v-if="nextSigner.role === 'witness'" class="field">见证人姓名<input v-model="witnessName"></label>
      <Pad ref="pad" v-model="strokes" :caption="`${nextSigner.name}，${shortText(now())}`" />
      <button v-if="nextSigner.role === 'party' || nextSigner.role === 'interviewee'" type="button" class="plain" @click="isRefusing = true; strokes = []">
        对方拒绝签名
      </button>
      <button v-if="nextSigner.role === 'witness'" type="button" class="plain" @click="withWitness = false; strokes = []">无需见证人</button>
    </div>
    <div v-else class="pad">
      <p>封存后无法修改，如有误只能另作补正。</p>
      <button v-if="signers.every(one => one.role !== 'witness')" type="button" class="plain" @click="withWitness = true">请见证人签名</button>
    </div>
    <template #actions>
      <template v-if="isRefusing">
        <button type="button" class="button" @click="isRefusing = false">对方同意签名</button>
        <button type="button" class="button filled" :disabled="busy" @click="refuse">记录拒签</button>
      </template>
      <template v-else-if="nextSigner">
        <button type="button" class="button" @click="pad?.clear()">重写</button>
        <button type="button" class="button filled" :disabled="busy || !strokes.length" @click="sign"><Icon name="check" />签名完成</button>
      </template>
      <button v-else type="button" class="button filled" :disabled="busy" @click="run(() => book.add(() => book.visit.sheet ? { closed: true } : undefined))">
        <Icon name="lock" />封存笔录
      </button>
    </template>
  </Screen>
</template>

<style scoped>
.signer { min-height: 56px; }
.turn { background: var(--accent-soft); }
.pad { gap: 8px; }
</style>
