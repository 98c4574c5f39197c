<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'

const router = useRouter()
const session = useSession()

const forms = useLoad(() => get('/api/upward-forms'), false)
const overrides = computed<FieldOverrides>(() =>
  ({ form: { kind: 'choice', choices: Object.fromEntries(forms.data.value?.forms.map(one => [one.name, one.name]) ?? []) } }))
const isFormOpen = ref(false)
async function openForm() {
  await forms.reload()
  isFormOpen.value = true
}
const openBatch = (batch: unknown) => router.push(`/upward-batches/${(batch as Schemas['MakeUpwardBatchMade']).id}`)
</script>

<template>
  <ListPage name="upward-batches" path="/api/upward-batches" :row-path="row => `/upward-batches/${row.id}`" search-for="批次、报表、经办人"
    :empty="{ title: '暂无上报批次', detail: '选择报表生成批次，本辖区新增和变更的污染源、检查或案件将自动列入并核对。' }">
    <template #actions>
      <template v-if="session.may('reportUpward')">
        <el-button type="primary" @click="openForm">生成批次</el-button>
        <el-button @click="router.push('/upward-receipts')">导入回执</el-button>
        <RequestForm v-model:open="isFormOpen" path="/api/upward-batches" title="生成批次" verb="生成批次" next="列入上次上报后新增和变更的事项。" :overrides="overrides"
          @done="openBatch" />
      </template>
    </template>
  </ListPage>
</template>
