<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import FormDrawer from '@/ui/FormDrawer.vue'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import FineTrial from './FineTrial.vue'

/** The article and the range of the fine for an offence, by the law in force today. */
const [q, tried] = [ref(''), ref<{ id: string, name: string }>()]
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
        <TableColumn v-slot="{ row }" :of="data.items" label="法定罚款幅度">
          {{ row.fines }} <RouterLink v-if="row.fines.includes('；')" :to="`/causes/${row.id}`">各档的适用情形</RouterLink>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="data.items" label="按裁量表" width="90">
          <button type="button" class="as-link" :aria-label="`试算：${row.name}`" @click="tried = row">试算</button>
        </TableColumn>
      </el-table>
    </LoadState>
    <FormDrawer :model-value="!!tried" :title="`试算罚款：${plainText(tried?.name ?? '')}`" :width="1100" @update:model-value="tried = undefined">
      <FineTrial v-if="tried" :code="tried.id" />
    </FormDrawer>
  </section>
</template>

<style scoped>
h2 .el-input { flex: 0 1 420px; }
</style>
