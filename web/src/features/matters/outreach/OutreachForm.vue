<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { get, getAll } from '@/api/client'
import type { RowOf } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import FormField from '@/ui/FormField.vue'
import { perform } from '@/ui/feedback'
import { plainText } from '@/ui/format'

/** Form for 登记普法 on a task, or for correcting the entry: the topic explained, the number of people, and the materials used from stock. */
const props = defineProps<{ task: string, version: number, corrects?: boolean }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const stock = shallowRef<RowOf<'/api/outreach-materials'>[]>([])
const existingEntry = shallowRef<RowOf<'/api/outreach'>>()
const [isLoaded, chosenIds, copies] = [ref(false), ref<string[]>([]), ref<Record<string, number | undefined>>({})]
watch(open, async now => {
  isLoaded.value = false
  if (!now) return
  const found = await perform(() => Promise.all([getAll('/api/outreach-materials'), get('/api/outreach', { taskId: props.task })]))
  if (!found) return void (open.value = false)
  existingEntry.value = found[1].items[0]
  const usedMaterials = existingEntry.value?.materials ?? []
  ;[chosenIds.value, copies.value] = [usedMaterials.map(one => one.id), Object.fromEntries(usedMaterials.map(one => [one.id, one.copies]))]
  stock.value = found[0].filter(one => one.state === 'inUse' || chosenIds.value.includes(one.id))
  isLoaded.value = true
}, { immediate: true })
</script>

<template>
  <RequestForm v-if="isLoaded" v-model:open="open" :path="corrects ? `/api/outreach/${task}/correct` : `/api/tasks/${task}/outreach`"
    :title="corrects ? '更正普法记录' : '登记普法'" :verb="corrects ? '更正' : '登记普法'" next="计入普法人次，发出的份数从库存中减去。"
    :initial="existingEntry && { matter: existingEntry.matter, people: existingEntry.people }"
    :extra-body="{ version, materials: chosenIds.map(id => ({ id, copies: copies[id] ?? 0 })) }" @done="emit('done')">
    <FormField v-slot="{ id }" field="materials" label="使用的材料" :hint="stock.length ? undefined : '材料库暂无材料，可在“普法材料”中登记。'">
      <el-select :id="id" v-model="chosenIds" multiple filterable placeholder="从材料库中选择">
        <el-option v-for="one in stock" :key="one.id" :value="one.id" :label="plainText(one.title)" />
      </el-select>
    </FormField>
    <p v-for="one in stock.filter(each => chosenIds.includes(each.id))" :key="one.id" class="handed">
      <span class="grow">{{ plainText(one.title) }} <span class="hint">{{ one.left === null ? '电子版' : `库存 ${one.left} 份` }}</span></span>
      发放 <el-input-number v-model="copies[one.id]" :min="0" :max="10000" :precision="0" size="small" :aria-label="`${one.title}发放份数`" /> 份
    </p>
  </RequestForm>
</template>

<style scoped>
.handed { display: flex; gap: var(--gap-2); align-items: center; margin-bottom: var(--gap-2); }
</style>
