<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { dayText, plainText } from '@/ui/format'
import { useLoad } from '@/ui/useLoad'

/** What the bureau already holds on the party of a case, for the officer to tick. */
const props = defineProps<{ id?: string, caseId: string }>()
const ticked = defineModel<string[]>({ required: true })
const load = useLoad(() => get(`/api/cases/${props.caseId}/holdings`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: holdings }">
      <p v-if="!holdings.length" :id="id" class="hint">暂无待入卷的笔录、样品、投诉、许可证或历史决定。</p>
      <el-checkbox-group v-else :id="id" v-model="ticked" class="holdings">
        <div v-for="one in holdings" :key="one.id">
          <el-checkbox :value="one.id">{{ dayText(one.on) }} {{ plainText(one.title) }}</el-checkbox>
          <a :href="$router.resolve(one.path).href" target="_blank" rel="noopener">查看</a>
        </div>
      </el-checkbox-group>
    </template>
  </LoadState>
</template>

<style scoped>
.holdings { max-height: 200px; overflow-y: auto; font-size: 13px; line-height: 1.5; }
.holdings > div { display: flex; gap: var(--gap-3); align-items: center; justify-content: space-between; }
.holdings a { flex: none; }
.holdings :deep(.el-checkbox) { height: auto; min-height: 28px; white-space: normal; }
</style>
