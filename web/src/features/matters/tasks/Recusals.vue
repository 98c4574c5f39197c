<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FirmPicker from '@/ui/FirmPicker.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'

type Recusal = RowOf<'/api/recusals'>

const list = ref<{ reload: () => Promise<void> }>()
const isDeclareOpen = ref(false)
const isEndOpen = ref(false)
const model = ref({ enterpriseId: '', reason: '' })
const chosenRecusal = ref<Recusal>()

function openDeclare() { model.value = { enterpriseId: '', reason: '' }; isDeclareOpen.value = true }
function openEnd(row: Recusal) { model.value = { enterpriseId: '', reason: '' }; chosenRecusal.value = row; isEndOpen.value = true }
</script>

<template>
  <ListPage ref="list" name="recusals" path="/api/recusals" search-for="企业、人员、利害关系" :by-division="false"
    :shows="['target', 'state', 'personName', 'reason', 'declaredAt', 'endedAt']" :empty="{ title: '没有回避申报', detail: '本人、近亲属在企业任职或有经济往来的，请在派发前申报。' }">
    <template #actions><el-button type="primary" @click="openDeclare">申报回避</el-button></template>
    <template #above><p class="hint note">与企业有利害关系的，申报后派发任务时不再列出您（生态环境行政处罚办法第六条）。</p></template>
    <template #row-actions="{ row }">
      <button v-if="row.mine && !row.endedAt" type="button" class="as-link" @click="openEnd(row)">解除</button>
      <span v-else class="hint">无</span>
    </template>
  </ListPage>
  <ActionDialog v-model="model" v-model:open="isDeclareOpen" title="申报回避" verb="申报" :save="() => call('POST', '/api/recusals', model)" @done="list?.reload()">
    <FormField v-slot="{ id }" field="enterpriseId" label="企业" required>
      <FirmPicker :id="id" :model-value="model.enterpriseId" @update:model-value="firm => { model.enterpriseId = firm ?? '' }" />
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="利害关系" required>
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" placeholder="例如：近亲属在该单位任职" />
    </FormField>
  </ActionDialog>
  <ActionDialog v-model="model" v-model:open="isEndOpen" title="解除回避" verb="解除"
    :save="() => call('POST', `/api/recusals/${chosenRecusal!.id}/end`, { version: chosenRecusal!.version, reason: model.reason })" @done="list?.reload()">
    <FormField v-slot="{ id }" field="reason" label="理由" required><el-input :id="id" v-model="model.reason" type="textarea" :rows="3" /></FormField>
  </ActionDialog>
</template>

<style scoped>
.note { padding: var(--gap-2) var(--gap-4); }
</style>
