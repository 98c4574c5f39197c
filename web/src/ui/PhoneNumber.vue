<script setup lang="ts">
import { ref, watch } from 'vue'
import { ElMessageBox } from 'element-plus'
import 'element-plus/es/components/message-box/style/css'
import { perform } from './feedback'

/** A masked number. The whole number is shown to a user who gives a reason, which the audit log records. */
const props = defineProps<{ phone: string, /** Asks the server for the whole number. */ show: (reason: string) => Promise<string> }>()
/** The reason, once given, can be reused for other numbers beside this one. */
const reason = defineModel<string>('reason', { default: '' })
const fullNumber = ref('')
watch(() => props.phone, () => { fullNumber.value = '' })

async function revealNumber() {
  // A model that the parent holds shows its new value only after the next rendering.
  const givenReason = reason.value || await ElMessageBox.prompt('查看完整联系方式会记入审计记录，请填写事由。', '查看联系方式', {
    confirmButtonText: '查看', cancelButtonText: '取消', inputValue: '工作联系', inputPattern: /\S/, inputErrorMessage: '请填写事由',
  }).then(answer => String((answer as { value: string }).value), () => '')
  reason.value = givenReason
  if (givenReason) fullNumber.value = await perform(() => props.show(givenReason)) ?? ''
}
</script>

<template>
  <a v-if="fullNumber" :href="`tel:${fullNumber}`">{{ fullNumber }}</a>
  <button v-else-if="phone" type="button" class="as-link" title="显示完整号码" @click="revealNumber">{{ phone }}</button>
</template>
