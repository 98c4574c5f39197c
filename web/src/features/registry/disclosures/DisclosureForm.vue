<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Answer } from '@/api/served'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { today } from '@/ui/format'

/** 登记已披露的内容: entered by the enterprise for itself, or by the bureau for a disclosure that it has seen. */
const props = defineProps<{ year: number, source?: { id: string, name: string } }>()
const open = defineModel<boolean>('open', { required: true })
const session = useSession()
const items = shallowRef<Answer<'/api/disclosures/items'>['items']>([])
const emptyForm = () => ({ items: [] as string[], publishedOn: today(), address: '' })
const model = ref(emptyForm())
watch(open, async now => {
  if (!now) return
  model.value = emptyForm()
  items.value = (await get('/api/disclosures/items', { year: props.year })).items
})
const save = () => call('POST', session.may('editSources') ? '/api/disclosures' : '/api/disclosures/own',
  { ...model.value, year: props.year, enterpriseId: props.source?.id ?? null })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`${source?.name ?? ''} ${year} 年度已披露的内容`" verb="登记" :save="save">
    <FormField field="items" label="已披露的内容" required>
      <el-checkbox-group v-model="model.items"><el-checkbox v-for="item in items" :key="item.code" :value="item.code" :label="item.name" /></el-checkbox-group>
    </FormField>
    <FormField v-slot="{ id }" field="publishedOn" label="披露日期" required>
      <el-date-picker :id="id" v-model="model.publishedOn" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
    <FormField v-slot="{ id }" field="address" label="公开网址" required hint="公众可以直接打开的网页或者文件">
      <el-input :id="id" v-model="model.address" maxlength="500" placeholder="以 http 开头的网址" />
    </FormField>
  </ActionDialog>
</template>
