<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { perform } from '@/ui/feedback'

/** The cells of an imported row as a form. The server validates them like a row of an imported table, and reports errors by column heading. */
const props = defineProps<{ id: string }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const pastRecord = shallowRef<Schemas['CorrectPastView']>()
const model = ref<Record<string, string>>({})

void perform(() => get(`/api/past/${props.id}`)).then(found => {
  model.value = { reason: '', ...Object.fromEntries(found?.cells.map(cell => [cell.title, cell.text]) ?? []) }
  pastRecord.value = found
  open.value = !!found
})

function save() {
  const { reason = '', ...cellTexts } = model.value
  const cells = Object.fromEntries(Object.entries(cellTexts).filter(([, text]) => text))
  return call('POST', `/api/past/${props.id}/correct`, { version: pastRecord.value!.version, cells, reason })
}
</script>

<template>
  <ActionDialog v-if="pastRecord" v-model="model" v-model:open="open" :title="`更正 ${pastRecord.row.number}`" verb="更正" wide :save="save" @done="emit('done')"
    :next="pastRecord.blocked ?? '档案、统计和期限随之更新，理由记入办理记录。'">
    <div class="cells">
      <FormField v-for="cell in pastRecord.cells" :key="cell.title" v-slot="{ id: field }" :field="cell.title" :label="cell.title" :required="cell.required"
        :class="{ wide: cell.wide }">
        <el-select v-if="cell.offers.length" :id="field" v-model="model[cell.title]" filterable allow-create clearable :placeholder="cell.hint">
          <el-option v-for="one in cell.offers" :key="one" :value="one" :label="one" />
        </el-select>
        <el-input v-else :id="field" v-model="model[cell.title]" :type="cell.wide ? 'textarea' : 'text'" :placeholder="cell.hint" :title="cell.hint" />
      </FormField>
      <FormField v-slot="{ id: field }" field="reason" label="更正的理由" required class="wide"><el-input :id="field" v-model="model.reason" /></FormField>
    </div>
  </ActionDialog>
</template>

<style scoped>
.cells { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3) var(--gap-4); }
.wide { grid-column: 1 / -1; }
</style>
