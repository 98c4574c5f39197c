<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** One row as the upper platform receives it. Values that this program lacks can be entered here. */
const props = defineProps<{ id: string }>()
const load = useLoad(() => get(`/api/upward-rows/${props.id}`))
const chosenCell = shallowRef<Schemas['ReadUpwardRowsCell']>()
const isFormOpen = ref(false)
const overrides = computed<FieldOverrides>(() => {
  const words = chosenCell.value?.choices ?? []
  const choiceField = words.length ? { kind: 'choice' as const, choices: Object.fromEntries(words.map(word => [word, word])) } : {}
  return { heading: null, text: { label: chosenCell.value?.heading ?? '', required: !chosenCell.value?.supplied, ...choiceField } }
})
function openSupplyForm(cell: Schemas['ReadUpwardRowsCell']) {
  chosenCell.value = cell
  isFormOpen.value = true
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <el-descriptions :column="1" border size="small">
        <el-descriptions-item v-for="cell in data.cells" :key="cell.heading" :label="plainText(cell.heading)">
          <span :class="{ hint: !cell.text }">{{ plainText(cell.text) || '未填' }}</span>
          <span v-if="cell.pending" class="caution">（{{ cell.supplied ? `已补填“${plainText(cell.supplied)}”` : '已撤回补填' }}，重新核对或生成下一批时生效）</span>
          <span v-else-if="cell.blank && cell.supplied">（补填{{ cell.supplied === cell.text ? '' : `：${plainText(cell.supplied)}` }}）</span>
          <el-button v-if="cell.blank && data.maySupply" link type="primary" :aria-label="`补填${cell.heading}`" @click="openSupplyForm(cell)">补填</el-button>
        </el-descriptions-item>
      </el-descriptions>
    </template>
  </LoadState>
  <RequestForm v-model:open="isFormOpen" :path="`/api/upward-rows/${id}/supply`" title="补填" verb="保存" :overrides="overrides"
    :extra-body="{ heading: chosenCell?.heading }"
    :initial="{ text: chosenCell?.supplied ?? '' }" next="仅用于该报表，此后每次上报均自动带入。如档案中有该项，请在档案中修改。" @done="load.reload()" />
</template>
