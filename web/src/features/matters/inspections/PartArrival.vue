<script setup lang="ts">
import { computed } from 'vue'
import { partyWords, type PartyForm } from '@/features/cases/ordinary/party'
import FormField from '@/ui/FormField.vue'
import { halfWidth, plainText } from '@/ui/format'
import NowPicker from './NowPicker.vue'
import type { RecordContent, RecordFileView } from './record'
import { rightsText } from './rights'

/** Arrival: who is here, certificates shown, rights read aloud and confirmed. */
defineProps<{ file: RecordFileView }>()
const content = defineModel<RecordContent>({ required: true })
const startedAt = defineModel<string>('startedAt', { required: true })
// The prefilled telephone and identity number belong to the original site contact, so they are cleared when the name changes.
const initialContent = { ...content.value }
function onContactRenamed(name: string) {
  if (name === initialContent.siteContact) return
  for (const key of ['siteContactPhone', 'siteContactIdentity'] as const) if (content.value[key] === initialContent[key]) content.value[key] = ''
}
const words = computed(() => content.value.partyForm ? partyWords[content.value.partyForm] : undefined)
const isPerson = computed(() => content.value.partyForm === 'naturalPerson')
const isIndividual = computed(() => isPerson.value || content.value.partyForm === 'individualBusiness')
function choosePartyForm(partyForm: PartyForm) {
  content.value.partyForm = partyForm
  if (partyForm === 'naturalPerson') Object.assign(content.value, { creditCode: '', legalRepresentative: '' })
  else if (partyForm !== 'individualBusiness') content.value.partyIdentity = null
}
const headName = computed(() => words.value && (isPerson.value ? content.value.partyName : content.value.legalRepresentative))
function setHeadAsContact() {
  onContactRenamed(headName.value!)
  const { partyIdentity } = content.value
  Object.assign(content.value, { siteContact: headName.value, siteContactDuty: words.value!.representative ?? '本人', siteContactIdentity: partyIdentity ?? '' })
}
const locationText = computed(() => {
  const { latitude, longitude, accuracy } = content.value
  if (!latitude) return '设备未提供位置'
  const accuracyMetres = accuracy ?? 0
  return `设备定位 ${longitude?.toFixed(5)}, ${latitude.toFixed(5)}，精度 ${Math.round(accuracyMetres)} 米${accuracyMetres > 50 ? '（偏低）' : ''}`
})
</script>

<template>
  <FormField v-slot="{ id }" field="startedAt" label="检查开始时间" required><NowPicker :id="id" v-model="startedAt" /></FormField>
  <FormField v-slot="{ id }" field="content.place" label="检查地点" required :hint="locationText">
    <el-input :id="id" v-model="content.place" />
  </FormField>
  <div class="block">
    <h3>一、出示证件</h3>
    <ul class="bulleted">
      <li v-for="one in file.crew" :key="one.personId">
        <b>{{ plainText(one.name) }}</b> 执法证号 {{ one.certificate }} <span class="hint">{{ plainText(one.unit) }}</span>
      </li>
    </ul>
    <FormField v-slot="{ id }" field="content.certificateShownAt" label="出示证件时间" required>
      <NowPicker :id="id" v-model="content.certificateShownAt" verb="已出示证件" />
    </FormField>
    <FormField v-slot="{ id }" field="content.noticeHandedAt" label="送达检查通知书的时间" hint="记入笔录，对方在笔录上签名即为签收。">
      <NowPicker :id="id" :model-value="content.noticeHandedAt ?? null" verb="已交通知书" @update:model-value="at => { content.noticeHandedAt = at ?? null }" />
      <p v-if="content.noticeHandedAt"><el-button link @click="content.noticeHandedAt = null">撤销（未送达）</el-button></p>
    </FormField>
  </div>
  <div class="block">
    <h3>二、告知权利义务</h3>
    <blockquote>{{ rightsText }}</blockquote>
    <FormField v-slot="{ id }" field="content.rightsReadAt" label="宣读时间" required><NowPicker :id="id" v-model="content.rightsReadAt" verb="已宣读" /></FormField>
    <FormField v-slot="{ id }" field="content.partyConfirmed" label="当事人是否确认已查看证件、知悉权利义务" required>
      <el-radio-group aria-label="当事人是否确认已查看证件、知悉权利义务" :id="id" :model-value="content.partyConfirmed ?? undefined"
        @update:model-value="yes => { content.partyConfirmed = yes === true }" size="large">
        <el-radio-button :value="true">已确认</el-radio-button>
        <el-radio-button :value="false">未确认</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-if="content.partyConfirmed === false" v-slot="{ id }" field="content.confirmationNote" label="未确认的情况" required>
      <el-input :id="id" v-model="content.confirmationNote" type="textarea" :rows="2" />
    </FormField>
    <el-checkbox v-model="content.withdrawalAsked" size="large" label="当事人申请执法人员回避" />
    <FormField v-if="content.withdrawalAsked" v-slot="{ id }" field="content.withdrawalNote" label="申请和处理情况" required>
      <el-input :id="id" v-model="content.withdrawalNote" type="textarea" :rows="2" />
    </FormField>
  </div>
  <div class="block">
    <h3>三、被检查人</h3>
    <p class="hint">已自动带入档案信息，如与现场不符请更正。立案及后续文书均使用此处信息。</p>
    <FormField v-slot="{ id }" field="content.partyForm" label="类别" :hint="words?.what ?? '请对照营业执照或身份证选定。'">
      <el-radio-group :id="id" :model-value="content.partyForm ?? undefined" aria-label="当事人类别" @update:model-value="choosePartyForm($event as PartyForm)">
        <el-radio-button v-for="(one, form) in partyWords" :key="form" :value="form">{{ one.word }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="content.partyName" label="名称或姓名" required><el-input :id="id" v-model="content.partyName" /></FormField>
    <template v-if="!isPerson">
      <FormField v-slot="{ id }" field="content.creditCode" label="统一社会信用代码">
        <el-input :id="id" v-model="content.creditCode" placeholder="没有代码的可不填" />
      </FormField>
      <FormField v-slot="{ id }" field="content.legalRepresentative" :label="words?.representative ?? '法定代表人或负责人'">
        <el-input :id="id" v-model="content.legalRepresentative" />
      </FormField>
    </template>
    <FormField v-if="isIndividual" v-slot="{ id }" field="content.partyIdentity" :label="isPerson ? '本人身份证件号码' : '经营者身份证件号码'">
      <el-input :id="id" :model-value="content.partyIdentity ?? ''" @update:model-value="text => { content.partyIdentity = text || null }" />
    </FormField>
    <FormField v-slot="{ id }" field="content.partyAddress" :label="words?.address ?? '地址'"><el-input :id="id" v-model="content.partyAddress" /></FormField>
    <p v-if="headName && headName !== content.siteContact"><el-button link type="primary"
      @click="setHeadAsContact">在场人即{{ plainText(headName) }}</el-button></p>
    <FormField v-slot="{ id }" field="content.siteContact" label="现场负责人" required>
      <el-input :id="id" v-model="content.siteContact" @change="onContactRenamed" />
    </FormField>
    <FormField v-slot="{ id }" field="content.siteContactDuty" label="职务或与被检查人的关系" required>
      <el-input :id="id" v-model="content.siteContactDuty" placeholder="例如：环保负责人" />
    </FormField>
    <FormField v-slot="{ id }" field="content.siteContactIdentity" label="身份证件号码"><el-input :id="id" v-model="content.siteContactIdentity"
      @change="text => { content.siteContactIdentity = halfWidth(text) }" /></FormField>
    <FormField v-slot="{ id }" field="content.siteContactPhone" label="电话"><el-input :id="id" v-model="content.siteContactPhone"
      inputmode="tel" @change="text => { content.siteContactPhone = halfWidth(text) }" /></FormField>
  </div>
</template>

<style scoped>
.block { display: flex; flex-direction: column; gap: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
blockquote { margin: 0; padding: var(--gap-3); border-left: 3px solid var(--accent); background: var(--accent-soft); font-size: 17px; line-height: 1.7; }
</style>
