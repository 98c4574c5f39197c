<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { isoText, shortText } from '@/ui/format'
import { now } from '../link/clock'
import { findPlace, here } from '../link/place'
import PaperText from '../review/PaperText.vue'
import { put, send } from '../sending/letters'
import { pack } from '../tasks/pack'
import Icon from '../ui/Icon.vue'
import Pad from '../ui/Pad.vue'
import { Hindrance, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { base64, newId } from '../vault/seal'
import { shelved } from '../vault/shelved'
import { store } from '../vault/store'
import { phone } from '../vault/vault'
import AtDoor from './AtDoor.vue'
import type { MadeOrder } from './delivery'
import { receiptOf } from './receipt'
import { capacities, gistOf, lackOf, relationOf, signersOf, type Serving, type Signing } from './signing'

/** 当场送达: serves a paper on the spot and records the proof of service. Each entry and signature is stored on the phone at once. */
const { paper, order } = defineProps<{ paper: Serving, back: string, order?: MadeOrder }>()
const { busy, run } = useBusy()
const [me, shelfKey, gist] = [phone.value!.personName, `signing ${paper.about}`, gistOf(paper.sheet)]
const storedSigning = shelved<Signing>(shelfKey, {
  id: newId(), receiver: paper.signer, capacity: paper.signer ? capacities(paper.form)[0]! : '', detail: '', place: paper.place,
  colleague: paper.colleague ?? '', left: false, reason: '', witness: '', witnessOf: '', photos: [], marks: [],
})
const signing = storedSigning.now
const [step, isReading] = [ref<'door' | 'sign'>(), ref(false)]
const [pad, strokes] = [ref<InstanceType<typeof Pad>>(), ref<number[][]>([])]
const signers = computed(() => signersOf(signing.value, me))
const signer = computed(() => signers.value[signing.value.marks.length]!)
const isLastSigner = computed(() => signing.value.marks.length === signers.value.length - 1)
const change = (to: Partial<Signing>) => storedSigning.change(was => ({ ...was, ...to }))

onMounted(async () => {
  findPlace()
  await storedSigning.change()
  // For a paper from the office, the place of service is merely the party's address until the officer has checked it.
  step.value = lackOf(signing.value, me) || ((signing.value.left || !order) && signing.value.marks.length === 0) ? 'door' : 'sign'
})

const toDoor = (to: Partial<Signing>) => run(async () => {
  if (signing.value.marks.length > 0 && !confirm('已有人签名。修改后须重新签名，是否修改？')) return
  await change({ ...to, marks: [], at: undefined, fix: undefined })
  strokes.value = []
  step.value = 'door'
})

const toSigning = () => run(async () => {
  (document.activeElement as HTMLElement | null)?.blur()
  await storedSigning.change()
  const lack = lackOf(signing.value, me)
  if (lack) throw new Hindrance(lack)
  step.value = 'sign'
})

const sign = () => run(async () => {
  if (strokes.value.flat().length < 24) throw new Hindrance('笔画太少，请书写完整姓名。')
  const [was, place] = [signing.value, here.value]
  const marks = [...was.marks, `data:image/png;base64,${base64(await (await pad.value!.picture(signer.value.name)).arrayBuffer())}`]
  if (isLastSigner.value) {
    const receipt = await receiptOf(paper, { ...was, marks }, me, name => pack.value?.cards.find(card => card.name === name)?.certificate)
    await put({ kind: 'served', id: was.id, at: now(), about: paper.about, word: `${paper.party}，${paper.sheet.title}`, receipt, order })
    await store.shelf.delete(shelfKey)
    return void send()
  }
  const fix = place && `东经 ${place.longitude.toFixed(5)}，北纬 ${place.latitude.toFixed(5)}，误差 ${Math.round(place.accuracy)} 米`
  await change(was.at ? { marks } : { marks, at: isoText(now()), fix })
  pad.value?.clear()
})
</script>

<template>
  <Screen :title="signing.left ? '留置送达' : '当场送达'" :back="back" white>
    <template #aside><button type="button" class="plain" @click="isReading = !isReading">{{ isReading ? '回到签收' : '查看全文' }}</button></template>
    <div v-if="isReading" class="pad"><PaperText :sheet="paper.sheet" /></div>
    <template v-else>
      <div class="pad head">
        <div><h3>{{ paper.sheet.title }}</h3><p class="hint">{{ paper.sheet.number }}</p></div>
        <p class="line party"><span>{{ paper.party }}</span><slot v-if="signing.marks.length === 0" name="beside" /></p>
        <p v-if="gist && step === 'sign' && signer.role === '收件人'" class="gist">{{ gist }}</p>
        <slot v-if="signing.marks.length === 0" />
      </div>
      <AtDoor v-if="step === 'door'" :paper="paper" :signing="signing" :change="change" />
      <template v-else-if="step">
        <p v-for="(one, at) in signers.slice(0, signing.marks.length)" :key="at" class="row">
          <span class="grow"><span><b>{{ one.name }}</b> <span class="hint">{{ one.role }}</span></span></span>
          <b class="with-icon good"><Icon name="check" />已签</b>
        </p>
        <p class="row turn">
          <span class="grow"><span><b>{{ signer.name }}</b> <span
            class="hint">{{ signer.role === '收件人' ? relationOf(signing) : signer.role }}</span></span></span>
          <button type="button" class="plain" @click="toDoor({})">{{ signer.role === '收件人' ? '别人代收' : '修改' }}</button>
        </p>
        <div class="pad signs">
          <p>{{ signer.says }}</p>
          <Pad ref="pad" v-model="strokes" :caption="`${shortText(signing.at ?? now())}，${signing.place}`" />
          <button v-if="signer.role === '收件人'" type="button" class="plain" @click="toDoor({ left: true })">对方拒收，改为留置送达</button>
        </div>
      </template>
    </template>
    <template v-if="step && !isReading" #actions>
      <button v-if="step === 'door'" type="button" class="button filled" :disabled="busy" @click="toSigning"><Icon name="pen" />去签名</button>
      <template v-else>
        <button type="button" class="button" @click="pad?.clear()">重写</button>
        <button type="button" class="button filled" :disabled="busy || !strokes.length" @click="sign">
          <Icon name="check" />{{ isLastSigner ? '签名完成，生成回证' : '签名完成' }}
        </button>
      </template>
    </template>
  </Screen>
</template>

<style scoped>
.head, .signs { gap: 6px; padding-top: 10px; padding-bottom: 10px; }
.party :deep(button) { flex: none; margin: -10px 0; }
.gist { padding: 8px 12px; border-radius: 8px; background: var(--page); }
.row { min-height: 52px; padding-top: 0; padding-bottom: 0; }
.turn { background: var(--accent-soft); }
.signs :deep(canvas) { height: 240px; }
</style>
