<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'
import RowCells from './RowCells.vue'

const id = String(useRoute().params.id)
const session = useSession()
</script>

<template>
  <WorkflowPage :path="`/api/returned-rows/${id}`" topic="returned-rows" :title="one => one.title" :subtitle="one => `${one.formName}退回`"
    :state="one => words.ReturnedRowState[one.state]" :looks="{ mend: { confirm: '是否已更正？该条将列入下一批。' } }"
    :facts="one => [['退回原因', one.reasons.join('；')], ['批次', one.batch], ['退回时间', shortText(one.returnedAt)]]">
    <template #default="{ thing }">
      <p class="way gap-around"><RouterLink :to="thing.path">打开事项</RouterLink>，在该页面更正；上报的内容随之更新，无需重复填写。</p>
      <template v-if="thing.upwardRowId && session.may('mendReturns')">
        <h3 class="gap-below">当时上报的内容</h3>
        <RowCells :id="thing.upwardRowId" />
      </template>
    </template>
  </WorkflowPage>
</template>
