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
      <EmptyState v-else kind="empty" title="这个岗位下没有您的档案" detail="请切换到本单位的岗位，或者请安全管理员把您登记到所在机构。" />
    </template>
  </LoadState>
</template>

<style scoped>
.own { padding-top: var(--gap-3); }
</style>
