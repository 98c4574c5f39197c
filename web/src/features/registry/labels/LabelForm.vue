<script setup lang="ts">
import RequestForm from '@/ui/RequestForm.vue'
import { sayRule, type LabelRule } from './rule'

/** 存为标签: saves the filters of the source list under a name. */
defineProps<{ rule: LabelRule }>()
const open = defineModel<boolean>('open', { required: true })
</script>

<template>
  <RequestForm v-model:open="open" path="/api/labels" title="存为标签" verb="保存" next="符合条件的污染源自动添加标签，不再符合时自动移除。"
    :about="[['条件', sayRule(rule) || '未设置条件，请先在列表上方筛选。']]" :extra-body="{ rule }" />
</template>
