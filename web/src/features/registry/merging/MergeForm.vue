<script setup lang="ts">
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'

/** 并入另一家: moves everything in this source's file to another source. */
const props = defineProps<{ source: { id: string, name: string, sisters?: readonly { id: string }[] }, into?: { id: string, name: string } }>()
const open = defineModel<boolean>('open', { required: true })
const overrides: FieldOverrides = {
  intoId: { kind: 'firm' }, samePlant: { kind: 'tick', when: filled => props.source.sisters?.some(one => one.id === filled.intoId) ?? false },
}
</script>

<template>
  <RequestForm v-model:open="open" :path="`/api/sources/${source.id}/merge`" :title="`将“${source.name}”并入其他企业`" verb="合并"
    :initial="{ intoId: into?.id }" :overrides="overrides" :order="['intoId', 'samePlant']"
    next="排放口、设备、督办、线索和案件均转入保留的档案；该档案关闭，历史档案仍可查看。如跨区县合并，线索和案件仍由原单位办理，但原单位无法再打开档案，请先办结。合并后无法撤销。" />
</template>
