<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { isoText } from '@/ui/format'

/** Findings about sources made without a site visit, by any method. */
const session = useSession()
const pathOf = (created: unknown) => `/offsite-findings/${(created as Schemas['EnterOffsiteFindingEntered']).id}`
</script>

<template>
  <ListPage name="offsite-findings" path="/api/offsite-findings" row-key="key" search-for="企业、情况" :row-path="row => row.path"
    :empty="{ title: '暂无非现场发现', detail: '用电、用水、无人机、卫星遥感和走航发现的问题均登记在企业名下，可据此发起任务。' }">
    <template #actions>
      <el-button v-if="session.may('triageClues')" @click="$router.push('/offsite-findings/import')">导入</el-button>
      <RequestButton path="/api/offsite-findings" word="登记发现" next="登记后待研判；企业无法查看。" permission="checkOrders" :initial="() => ({ foundAt: isoText() })"
        @done="made => $router.push(pathOf(made))" />
    </template>
  </ListPage>
</template>
