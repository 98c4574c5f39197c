<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import HookFields from './HookFields.vue'
import { kindsOf } from './kinds'
import SigningSecret from './SigningSecret.vue'

const emit = defineEmits<{ done: [] }>()
const choices = useLoad(() => get('/api/webhooks/choices'), false)
const keys = computed(() => choices.data.value?.keys ?? [])
const blank = () => ({ keyId: '', url: '', kinds: [] as string[], division: '' })
const model = ref(blank())
const [open, secret] = [ref(false), ref('')]
const offeredKinds = computed(() => kindsOf(choices.data.value, model.value.keyId))

async function openDialog() {
  await choices.reload()
  model.value = blank()
  open.value = true
}
function chooseKey(id: string) {
  const key = keys.value.find(one => one.id === id)!
  model.value.division = key.division
  model.value.kinds = model.value.kinds.filter(kind => key.kinds.includes(kind))
}
const check = (now: typeof model.value) => ({
  keyId: now.keyId ? undefined : ['请选择对方系统'],
  url: now.url.trim() ? undefined : ['请填写接收地址'],
  kinds: now.kinds.length ? undefined : ['请至少选一种'],
})
async function save() {
  secret.value = (await call('POST', '/api/webhooks', model.value)).secret
}
</script>

<template>
  <el-button type="primary" @click="openDialog">新建推送</el-button>
  <ActionDialog v-model="model" v-model:open="open" title="新建事件推送" verb="新建" next="从现在起推送，随接口密钥到期或吊销而终止。" wide :save="save" :check="check"
    @done="emit('done')">
    <FormField v-slot="{ id }" field="keyId" label="对方系统" required :hint="keys.length ? '按它的接口密钥选择' : '暂无能查看事件的接口密钥，请先到“对外接口”页签发。'">
      <el-select :id="id" v-model="model.keyId" filterable placeholder="请选择" @change="chooseKey">
        <el-option v-for="key in keys" :key="key.id" :value="key.id" :label="`${plainText(key.name)}（尾号 ${key.ending}）`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="division" label="数据范围" required hint="接口密钥的地区或其下级">
      <DivisionSelect :id="id" v-model="model.division" />
    </FormField>
    <HookFields v-model:url="model.url" v-model:kinds="model.kinds" :offered="offeredKinds" />
  </ActionDialog>
  <SigningSecret v-model="secret" />
</template>
