<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import type { RowOf } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'

/** 并入另一家: moves everything in this source's file to another source. */
const props = defineProps<{ source: { id: string, name: string, sisters?: readonly { id: string }[] }, into?: { id: string, name: string } }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const firms = shallowRef<Pick<RowOf<'/api/sources'>, 'id' | 'name'>[]>([])
const model = ref({ intoId: '', reason: '', samePlant: false })
watch(open, now => {
  if (!now) return
  model.value = { intoId: props.into?.id ?? '', reason: '', samePlant: false }
  firms.value = props.into ? [props.into] : []
})
async function searchFirms(text: string) {
  if (text.trim()) firms.value = (await get('/api/sources', { q: text, size: 20 })).items.filter(firm => firm.id !== props.source.id)
}
const save = () => call('POST', `/api/sources/${props.source.id}/merge`, model.value)
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`把“${source.name}”并入另一家`" verb="合并" :save="save" @done="emit('done')"
    next="排放口、设备、督办、线索和案件都转到留下的档案；这份档案关闭，过去的日期仍可查看。跨区县合并的，线索和案件仍由原单位办理，但原单位不能再打开档案，请先办结。合并后不能撤销。">
    <FormField v-slot="{ id }" field="intoId" label="留下的档案" required>
      <el-select :id="id" v-model="model.intoId" filterable remote :remote-method="searchFirms" placeholder="输入名称片段或拼音首字母">
        <el-option v-for="firm in firms" :key="firm.id" :value="firm.id" :label="firm.name" />
      </el-select>
    </FormField>
    <FormField v-if="source.sisters?.some(one => one.id === model.intoId)" field="samePlant" label="两份档案登记为同一单位的不同厂区">
      <el-checkbox v-model="model.samePlant">已经核对，确实是同一个厂区</el-checkbox>
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="合并理由" required>
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="500" placeholder="例如：营业执照显示为同一家，2024年更名" />
    </FormField>
  </ActionDialog>
</template>
