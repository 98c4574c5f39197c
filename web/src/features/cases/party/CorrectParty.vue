<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import type { CaseFileView } from '../ordinary/case'
import { partyFaults, partyTyped } from '../ordinary/party'
import PartyFields from '../ordinary/PartyFields.vue'

/** 补正当事人信息. Filling in missing details takes effect at once; a change of kind or identity goes to a head for approval. */
const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

function initialModel() {
  const [party, registered] = [partyTyped(props.file.case.party), partyTyped(props.file.registeredParty)]
  for (const key of ['creditCode', 'representative', 'address'] as const) party[key] ||= registered[key]
  return { party, position: props.file.case.party.post?.position ?? '', reason: '' }
}
const model = ref(initialModel())
watch(open, now => { if (now) model.value = initialModel() })
const post = computed(() => props.file.case.party.post)
const nameDiffers = computed(() => props.file.registeredParty && props.file.registeredParty.name !== props.file.case.party.name)
const next = computed(() => (props.file.case.state === 'filing' ? '' : '如更改类别、代码或证件号码，须经局领导批准。')
  + (props.file.case.notice && !props.file.case.notice.receivedOn ? '尚未送达的事先告知书作废，须重新制作。' : '已送达的文书不变。'))

function save() {
  const { party: { representative, ...party }, position, reason } = model.value
  return call('POST', `/api/cases/${props.file.case.id}/correct-party`, {
    ...party, legalRepresentative: representative, position: post.value ? position : null,
    reason, version: props.file.case.version,
  })
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" wide title="补正当事人信息" verb="补正当事人信息" :next="next" :save="save"
    :check="now => partyFaults(now.party, '')" @done="emit('done')">
    <p v-if="file.partyChange" class="hint">已有一份更正申请等待审批。再次提交时以本次为准；如不作改动直接提交，即撤回申请。</p>
    <p v-if="nameDiffers" class="hint">企业档案中的名称是“{{ file.registeredParty?.name }}”。</p>
    <PartyFields v-model="model.party" at="" :only-person="!!post" />
    <FormField v-if="post" v-slot="{ id }" field="position" :label="`当时在${post.firm}的职务`" required>
      <el-input :id="id" v-model="model.position" maxlength="50" />
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="依据" hint="修改已有内容时须填写，例如“与营业执照核对”。">
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="2" maxlength="2000" />
    </FormField>
  </ActionDialog>
</template>
