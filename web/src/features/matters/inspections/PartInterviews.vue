<script setup lang="ts">
import FormField from '@/ui/FormField.vue'
import { halfWidth, isoText } from '@/ui/format'
import BankPicker from './BankPicker.vue'
import NowPicker from './NowPicker.vue'
import type { RecordContent, RecordFileView } from './record'

/** Interviews, one person at a time. This part is filled in only if an interview was held. */
const props = defineProps<{ file: RecordFileView }>()
const content = defineModel<RecordContent>({ required: true })

const addInterview = () =>
  content.value.interviews.push({
    person: content.value.siteContact,
    identity: content.value.siteContactIdentity,
    duty: content.value.siteContactDuty,
    place: content.value.place || props.file.target,
    from: isoText(),
    to: null,
    rightsTold: false,
    rows: [
      { asked: '请说明你的身份和在单位负责的工作。', answered: '' },
      { asked: '请说明治污设施的运行情况。', answered: '' },
    ],
  })
</script>

<template>
  <p v-if="!content.interviews.length" class="hint">如未询问，可跳过。询问应当个别进行。</p>
  <section v-for="(talk, at) in content.interviews" :key="at" class="talk">
    <header><h3>第 {{ at + 1 }} 份询问</h3><button type="button" class="as-link" @click="content.interviews.splice(at, 1)">删除</button></header>
    <FormField v-slot="{ id }" :field="`interviews.${at}`" label="被询问人" required><el-input :id="id" v-model="talk.person" /></FormField>
    <FormField v-slot="{ id }" field="duty" label="职务"><el-input :id="id" v-model="talk.duty" /></FormField>
    <FormField v-slot="{ id }" field="identity" label="身份证件号码"><el-input :id="id" v-model="talk.identity"
      @change="text => { talk.identity = halfWidth(text) }" /></FormField>
    <FormField v-slot="{ id }" field="from" label="开始" required><NowPicker :id="id" v-model="talk.from" /></FormField>
    <el-checkbox v-model="talk.rightsTold" size="large" label="已告知权利义务，被询问人已确认" />
    <div v-for="(row, index) in talk.rows" :key="index" class="pair">
      <el-input v-model="row.asked" type="textarea" autosize :aria-label="`问 ${index + 1}`" placeholder="问" />
      <el-input v-model="row.answered" type="textarea" autosize :aria-label="`答 ${index + 1}`" placeholder="答" />
      <button type="button" class="as-link" @click="talk.rows.splice(index, 1)">删除此问</button>
    </div>
    <el-button size="large" @click="talk.rows.push({ asked: '', answered: '' })">添加问题</el-button>
    <BankPicker :form="file.checklist" :answers="content.answers" :taken="talk.rows.map(row => row.asked)"
      @take="questions => talk.rows.push(...questions.map(asked => ({ asked, answered: '' })))" />
    <FormField v-slot="{ id }" field="to" label="结束" required><NowPicker :id="id" v-model="talk.to" verb="询问结束" /></FormField>
  </section>
  <el-button size="large" @click="addInterview">开始一份询问</el-button>
</template>

<style scoped>
.talk { display: flex; flex-direction: column; gap: var(--gap-3); padding-bottom: var(--gap-4); border-bottom: 1px solid var(--line); }
.talk header { display: flex; justify-content: space-between; }
.pair { display: flex; flex-direction: column; gap: 6px; padding: var(--gap-2); border-left: 3px solid var(--line); }
</style>
