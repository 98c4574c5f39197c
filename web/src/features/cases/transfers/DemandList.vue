<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'

const session = useSession()
</script>

<template>
  <ListPage name="transfer-demands" path="/api/transfer-demands" :row-path="row => `/transfer-demands/${row.id}`"
    :empty="{ title: '暂无检察意见', detail: '如检察院认为案件应当移送而未移送，可在此提出；纸质的检察意见由承办人在案件页登记。' }">
    <template #actions>
      <RequestButton v-if="!session.may('readCases')" path="/api/transfer-demands" word="提出检察意见" title="建议移送的检察意见" verb="提出"
        permission="superviseTransfers" next="交案件的承办人办理，移送的期限自次日起算。" opens="/transfer-demands" />
    </template>
  </ListPage>
</template>
