<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { FieldOverrides, FormValues } from '@/ui/formOptions'
import { fitHookFields } from './kinds'
import SigningSecret from './SigningSecret.vue'

const emit = defineEmits<{ done: [] }>()
const choices = useLoad(() => get('/api/webhooks/choices'), false)
const keys = computed(() => choices.data.value?.keys ?? [])
const secret = ref('')

function followKey(filled: FormValues) {
  const key = keys.value.find(one => one.id === filled.keyId)!
  filled.division = key.division
  filled.kinds = (filled.kinds as string[]).filter(kind => key.kinds.includes(kind))
}
const fitFields = (filled: FormValues): FieldOverrides => ({
  keyId: {
    choices: Object.fromEntries(keys.value.map(key => [key.id, `${plainText(key.name)}（尾号 ${key.ending}）`])), onChange: followKey,
    ...(!keys.value.length && { hint: '暂无可查看事件的接口密钥，请先到“对外接口”页签发。' }),
  },
  division: { kind: 'division' }, ...fitHookFields(choices.data.value, filled.keyId),
})
function onDone(answer: unknown) {
  secret.value = (answer as Schemas['AddWebhookAdded']).secret
  emit('done')
}
</script>

<template>
  <RequestButton path="/api/webhooks" word="新建推送" title="新建事件推送" verb="新建" next="即刻起推送，随接口密钥到期或吊销而终止。" wide :overrides="fitFields"
    :order="['keyId', 'division']" @open="choices.reload" @done="onDone" />
  <SigningSecret v-model="secret" />
</template>
