<script setup lang="ts">
import { get } from '@/api/client'
import PersonFile from '@/features/registry/people/PersonFile.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLoad } from '@/ui/useLoad'

const load = useLoad(() => get('/api/staff-files/mine'))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div v-if="data.personId" class="own"><PersonFile :person="data.personId" /></div>
      <EmptyState v-else kind="empty" title="该岗位下无您的档案" detail="请切换到本单位的岗位，或请安全管理员将您登记到所在机构。" />
    </template>
  </LoadState>
</template>

<style scoped>
.own { padding-top: var(--gap-3); }
</style>
