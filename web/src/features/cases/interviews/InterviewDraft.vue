<script setup lang="ts">
import { onBeforeUnmount, onDeactivated, ref, watch } from 'vue'
import { call, download, get, take } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import BankPicker from '@/features/matters/inspections/BankPicker.vue'
import NowPicker from '@/features/matters/inspections/NowPicker.vue'
import FormField from '@/ui/FormField.vue'
import RequestFields from '@/ui/RequestFields.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { isoText } from '@/ui/format'
import { fieldsIn } from '@/ui/formOptions'
import { gatherUploads, heldBack } from '@/ui/uploads'
import { useLoad } from '@/ui/useLoad'
import { useUnloadWarning } from '@/ui/useUnloadWarning'

/** The text of an interview. It is saved a moment after each change, and before it is made final. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ saved: [] }>()
const pauseMs = 2000
const uploads = gatherUploads()
const headFields = fieldsIn({ path: '/api/interviews/{}/draft#text', order: ['person', 'identity', 'place', 'employer', 'duty', 'phone'] })

const text = ref<Required<Schemas['InterviewText']>>()
const unsaved = ref(false)
const fault = ref('')
let version = 0
let savedJson = ''
let timer: ReturnType<typeof setTimeout> | undefined
let queue: Promise<unknown> = Promise.resolve()

const load = useLoad(async () => {
  const draft = await get(`/api/interviews/${props.id}/draft`)
  version = draft.version
  savedJson = JSON.stringify(draft.text)
  text.value = JSON.parse(savedJson) as Required<Schemas['InterviewText']>
  return draft
})

async function send() {
  const now = JSON.stringify(text.value)
  if (!text.value || now === savedJson) return
  version = (await call('PUT', `/api/interviews/${props.id}/draft`, { version, text: text.value })).version
  savedJson = now
  emit('saved')
}
// Saves are queued, because each needs the version returned by the previous save.
function save() {
  clearTimeout(timer)
  const sent = queue.then(send)
  queue = sent.then(() => { fault.value = '' }, (thrown: unknown) => { fault.value = asProblem(thrown).message })
    .then(() => { unsaved.value = !!text.value && JSON.stringify(text.value) !== savedJson })
  return sent
}
const saveQuietly = () => void save().catch(() => undefined)
watch(text, now => {
  unsaved.value = JSON.stringify(now) !== savedJson
  clearTimeout(timer)
  timer = setTimeout(saveQuietly, pauseMs)
}, { deep: true })

useUnloadWarning(() => unsaved.value)
onDeactivated(saveQuietly)
onBeforeUnmount(saveQuietly)

const currentTime = () => isoText(Math.floor(Date.now() / 1000) * 1000)
// An interview begins when the person is told his rights.
function noteStart() {
  if (text.value?.rightsTold) text.value.from ??= currentTime()
}

/** The answer to the question about the person, as the head of the record has it. */
function describePerson({ person, identity, address, phone }: NonNullable<typeof text.value>) {
  const details = [`我叫${person}`, identity && `身份证件号码${identity}`, address && `住${address}`, phone && `联系电话${phone}`]
  return `${details.filter(Boolean).join('，')}。`
}

const finish = () => perform(async () => {
  text.value!.to ??= currentTime()
  await save()
  await take(`/api/interviews/${props.id}`, 'finish', version)
  emit('saved')
  await download(`/api/interviews/${props.id}/sheet/pdf`)
}, '已定稿，请打印签名')
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div v-if="text" class="draft in-column">
        <div class="head"><RequestFields v-model="text" :fields="headFields" :known="data.known" /></div>
        <FormField v-slot="{ id: field }" field="from" label="开始时间" required><NowPicker :id="field" v-model="text.from" /></FormField>
        <el-checkbox v-model="text.rightsTold" label="两名执法人员已出示执法证件，并告知如实回答的义务和陈述、申辩、申请回避的权利" @change="noteStart" />
        <div v-for="(row, at) in text.rows" :key="at" class="pair">
          <b>{{ at + 1 }}</b>
          <el-input v-model="row.asked" type="textarea" autosize :aria-label="`问 ${at + 1}`" placeholder="问" />
          <button type="button" class="as-link" @click="text.rows.splice(at, 1)">删除此问</button>
          <el-input v-model="row.answered" type="textarea" :autosize="{ minRows: 2 }" :aria-label="`答 ${at + 1}`" placeholder="答" class="answer" />
          <button v-if="!row.answered && row.asked.includes('姓名、身份证件号码')" type="button" class="as-link"
            @click="row.answered = describePerson(text)">回答与上方相同</button>
        </div>
        <p><el-button @click="text.rows.push({ asked: '', answered: '' })">添加问题</el-button></p>
        <BankPicker :answers="[]" :causes="data.causes" :taken="text.rows.map(row => row.asked)"
          @take="questions => text?.rows.push(...questions.map(asked => ({ asked, answered: '' })))" />
        <FormField v-slot="{ id: field }" field="to" label="结束时间" required><NowPicker :id="field" v-model="text.to" verb="询问结束" /></FormField>
        <p class="foot">
          <el-button type="primary" :disabled="!!heldBack(uploads)" @click="finish()">{{ text.to ? '定稿并下载' : '结束询问，定稿并下载' }}</el-button>
          <span v-if="fault" class="fault" role="alert">草稿未保存：{{ fault }} <button type="button" class="as-link" @click="saveQuietly()">重新保存</button></span>
          <span v-else class="hint" role="status">{{ unsaved ? '正在保存草稿…' : '草稿已保存' }}</span>
        </p>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.head { display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); gap: var(--gap-3); }
.pair { display: grid; grid-template-columns: 24px minmax(0, 1fr) auto; gap: 6px; align-items: center; }
.answer { grid-column: 2; }
.foot { position: sticky; bottom: 0; display: flex; gap: var(--gap-3); align-items: center; padding: var(--gap-2) 0; background: #fff; }
</style>
