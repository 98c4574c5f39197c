<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'
import { today } from '@/ui/format'

const [session, router] = [useSession(), useRouter()]

const isDialogOpen = ref(false)
const model = ref({ month: today(-Number(today().slice(8))) })
let draftId = ''
async function save() { draftId = (await call('POST', '/api/data-releases', model.value)).id }
</script>

<template>
  <ListPage name="data-releases" path="/api/data-releases" search-for="名称、人员" :row-path="row => `/data-releases/${row.id}`"
    :empty="{ title: '暂无统一发布', detail: '每月结束后核对各部门的数据，逐项说明差异，批准后每处每个因子只有一个数。' }">
    <template v-if="session.may('writeReports')" #actions>
      <el-button type="primary" @click="isDialogOpen = true">核对一个月</el-button>
      <ActionDialog v-model="model" v-model:open="isDialogOpen" title="核对一个月的数据" verb="开始核对" :save="save" @done="router.push(`/data-releases/${draftId}`)">
        <FormField v-slot="{ id }" field="month" label="月份" required>
          <el-date-picker :id="id" v-model="model.month" type="month" format="YYYY年M月" value-format="YYYY-MM-DD" :clearable="false" />
        </FormField>
      </ActionDialog>
    </template>
  </ListPage>
</template>
