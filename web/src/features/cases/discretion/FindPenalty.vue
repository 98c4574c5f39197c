<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** The article and the range of the fine for an offence, by the law in force today. */
const q = ref('')
const causes = useFollowingLoad(() => get('/api/causes', { q: q.value, state: 'holds', size: 5 }))
</script>

<template>
  <section class="card">
    <h2 class="in-row-wide gap-below">
      处罚标准及依据
      <el-input v-model="q" clearable placeholder="输入违法行为或条款，如：暗管、扬尘、未批先建" aria-label="查询违法行为的条款和罚款" />
      <RouterLink class="beside-heading at-end" :to="{ path: '/causes', query: q ? { q } : {} }">在案由库中查看全部 {{ causes.data.value?.total }} 项 ›</RouterLink>
    </h2>
    <LoadState v-slot="{ data }" :load="causes">
      <el-table :data="data.items" size="small" empty-text="现行的案由中未找到，请更换关键词。">
        <TableColumn v-slot="{ row }" :of="data.items" label="违法行为"><RouterLink :to="`/causes/${row.id}`">{{ plainText(row.name) }}</RouterLink></TableColumn>
        <TableColumn v-slot="{ row }" :of="data.items" label="处罚依据">{{ plainText(row.penalties) }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="data.items" label="罚款">
          {{ row.fines }} <RouterLink v-if="row.fines.includes('；')" :to="`/causes/${row.id}`">各档的适用情形</RouterLink>
        </TableColumn>
      </el-table>
    </LoadState>
    <p class="hint gap-above">
      以上为法定幅度。试算罚款须依据案件情节：请打开<RouterLink to="/cases?state=investigating">调查中的案件</RouterLink>，认定违法事实后点击“裁量”，选择情节即显示建议金额。
    </p>
  </section>
</template>

<style scoped>
h2 .el-input { flex: 0 1 420px; }
</style>
