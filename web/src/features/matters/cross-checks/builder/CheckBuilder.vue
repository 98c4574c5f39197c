<script setup lang="ts">
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import EmptyState from '@/ui/EmptyState.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import PlanEditor from './PlanEditor.vue'

/** The page on which a bureau builds a check of its own, or changes one. */
const code = usePage().param('code')
const load = useLoad(async () => {
  const [tables, desk] = await Promise.all([get('/api/cross-checks/tables'), get('/api/cross-checks')])
  return { tables, check: desk.checks.find(one => one.code === code && one.own) }
})
useLive(['imports', 'cross-hits'], () => void load.reload())
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <PlanEditor v-if="data.check || code === 'new'" :tables="data.tables" :check="data.check" />
    <EmptyState v-else kind="empty" title="该自建比对不存在" detail="请回到“数据碰撞”重新选择。" />
  </LoadState>
</template>
