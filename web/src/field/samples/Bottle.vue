<script setup lang="ts">
import { reactive, ref, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { bottleOf, isMistyped, labelOf } from '@/features/matters/samples/labels'
import { custodyOf, doubtsOf, type Sample } from '@/features/matters/samples/sample'
import { minuteText, plainText, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { online, signedOut } from '../link/link'
import { Hindrance, say, useBusy, wordsOf } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { stage } from '../vault/vault'
import { handOver, waiting } from './handovers'
import ReceiverPicker from './ReceiverPicker.vue'
import Waiting from './Waiting.vue'

/** Shows a bottle's chain of custody, and records its handover to somebody. */
const route = useRoute()
const bottle = labelOf(String(route.params.bottle))
/** The other bottles of the visit, which go along unless they are unticked. */
const others = [route.query.with ?? []].flat().map(code => labelOf(String(code)))
const along = ref(others)
const samples = shallowRef<Sample[]>()
const fault = ref('')
watch([online, signedOut, () => waiting.value.length], async () => {
  if (!online.value || signedOut.value) return
  try {
    [samples.value, fault.value] = [await get('/api/samples/of-bottle', { code: bottle }), '']
  } catch (thrown) {
    fault.value = wordsOf(thrown)
  }
}, { immediate: true })

const form = reactive({ to: '', unlisted: '', note: '', earlier: '' })
const { busy, run } = useBusy()
const isInTransit = (sample: Sample) => sample.state === 'taken' || sample.state === 'handedOver'
const forceForm = ref(false)
const savedCount = ref(0)

async function saveHandover() {
  const to = (form.to || form.unlisted).trim()
  if (!to) throw new Hindrance('请点选接收人。')
  const at = form.earlier ? toMillis(`${form.earlier.slice(0, 16)}:00+08:00`) : now()
  if (at > now()) throw new Hindrance('交接时间不能晚于当前时间。')
  for (const each of [bottle, ...along.value]) await handOver({ bottle: each, to, note: form.note.trim(), at })
  Object.assign(form, { to: '', note: '', earlier: '' })
  along.value = []
  savedCount.value++
  say('交接已记下')
}
</script>

<template>
  <Screen :title="`样品 ${bottle}`" back="/samples">
    <div class="pad">
      <p v-if="isMistyped(bottleOf(bottle))" class="note bad">该瓶号的校验位不正确。如为本系统打印的标签，请重新核对。</p>
      <p v-if="!online || signedOut" class="hint">当前无法连接服务器，{{ samples ? '以下为此前查询的结果' : '无法查看历史交接记录' }}；仍可登记交接。</p>
      <p v-else-if="fault" class="note bad">{{ fault }}</p>
      <p v-else-if="samples?.length === 0" class="note">服务器上暂无该瓶号，笔录封存后生成；当前登记的交接届时自动补入。</p>
      <Waiting :bottle="bottle" />
      <section v-for="sample in samples" :key="sample.id" class="card">
        <h3>{{ words.FieldSampleState[sample.state].word }}</h3>
        <p v-if="doubtsOf(sample)" class="bad"><b>{{ doubtsOf(sample) }}</b></p>
        <p>{{ plainText(`${sample.target}，${sample.point}`) }}</p>
        <p class="hint">{{ plainText(`${sample.factors}；封条 ${sample.seal}`) }}</p>
        <ol>
          <li v-for="(step, at) in custodyOf(sample)" :key="at"><span class="hint">{{ minuteText(step.at) }}</span><br>{{ plainText(step.text) }}</li>
        </ol>
      </section>
      <template v-if="stage === 'open'">
        <form v-if="forceForm || !samples?.length || samples.some(isInTransit)" class="card" @submit.prevent="run(saveHandover)">
          <ReceiverPicker :key="savedCount" v-model="form.to" v-model:unlisted="form.unlisted" />
          <label v-for="other in others" :key="other" class="line">一并交接 {{ other }}<input v-model="along" type="checkbox" :value="other"></label>
          <label class="field">说明（选填）<input v-model="form.note" maxlength="200" placeholder="例如：冷藏，封条完好"></label>
          <label class="field">交接时间，默认为当前时间<input v-model="form.earlier" type="datetime-local"></label>
          <button class="button filled" :disabled="busy">登记交接</button>
        </form>
        <button v-else type="button" class="button" @click="forceForm = true">补记交接，或登记新采样品</button>
      </template>
    </div>
  </Screen>
</template>

<style scoped>
li { padding: 0 0 8px 12px; border-left: 3px solid var(--accent-soft); }
</style>
