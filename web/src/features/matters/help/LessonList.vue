<script setup lang="ts">
import { computed } from 'vue'
import { getAll } from '@/api/client'
import { loadIndustries, useChoices } from '@/features/registry/sources/useChoices'
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'

/** List of the lessons that enterprises must read, and who has read them. */
const { industries } = useChoices()
const { data: labels, reload: loadLabels } = useLoad(() => getAll('/api/labels'), false)
const overrides = computed(() => ({
  industries: { choices: Object.fromEntries(industries.value.flatMap(section => section.children ?? []).map(one => [one.value, one.label])) },
  label: labels.value?.length ? { choices: Object.fromEntries(labels.value.map(one => [one.name, `${one.name}（${one.sources} 家）`])) } : null,
}))
const showCount = (answer: unknown) => showSuccess(`已发给 ${(answer as { enterprises: number }).enterprises} 家企业`)
</script>

<template>
  <ListPage name="lessons" path="/api/lessons" by-division :row-path="row => `/lessons/${row.id}`"
    :looks="{ readers: { text: row => row.readers.map(reader => reader.name).join('、') } }" :empty="{ title: '暂无培训', detail: '在此查看生态环境部门发布的学习内容，企业人员阅读后确认。' }">
    <template #actions="{ reload }">
      <RequestButton path="/api/lessons" word="发布培训" verb="发布" permission="checkOrders" next="列入所选企业的待办，阅读后由本人确认。"
        :initial="() => ({ dueOn: today(14) })" :overrides="overrides" :order="['title', 'text', 'fileIds', 'industries', 'label']"
        @open="loadIndustries(); loadLabels()" @done="answer => { showCount(answer); reload() }" />
    </template>
  </ListPage>
</template>
