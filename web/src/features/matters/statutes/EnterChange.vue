<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import { changeOverrides } from './changeForm'

/** The button that enters the repeal or suspension of a law, and then opens the record with what rests on that law. */
const { law = '', secondary } = defineProps<{ law?: string, secondary?: boolean }>()
</script>

<template>
  <RequestButton path="/api/statute-changes" word="登记废止或暂停" verb="保存并查看影响范围" permission="confirmRules" opens="/statute-changes"
    next="另一人核对后生效" :secondary="secondary" :initial="() => ({ law })" :overrides="changeOverrides" />
</template>
