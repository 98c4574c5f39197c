<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import LabelPaper from '@/features/matters/samples/LabelPaper.vue'
import { onSheet } from '@/features/matters/samples/labels'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { shortKind } from './choices'

/** Prints labels for the devices that the URL selects, with the same filters as the list, nine sheets at a time. */
const size = 9 * onSheet
const route = useRoute()
const page = ref(1)
const load = useFollowingLoad(() => get('/api/equipment/labels', { ...route.query, page: page.value, size }))
watch(() => route.query, () => { page.value = 1 })
const labels = computed(() => load.data.value?.items.map(one =>
  ({ code: one.address, title: one.number, lines: [shortKind(one.kindName), one.modelName, one.organisationName] })) ?? [])
const print = () => window.print()
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div>
        <section class="card no-print in-row-wide gap-below">
          <h1>装备标签 {{ data.total }} 枚</h1>
          <p class="hint grow">A4 不干胶纸，每张 {{ onSheet }} 枚（63.5 × 38.1 毫米），按实际大小打印。重新检定后无需更换标签。</p>
          <el-pagination v-if="data.total > size" v-model:current-page="page" :page-size="size" :total="data.total" layout="prev, pager, next" size="small" />
          <el-button type="primary" :disabled="!labels.length" @click="print">{{ data.total > size ? `打印 ${labels.length} 枚` : '打印' }}</el-button>
        </section>
        <EmptyState v-if="!labels.length" kind="empty" title="暂无待打印的标签" detail="请在装备台账中选择装备；已报废的装备不打印。" />
        <LabelPaper :labels="labels" />
      </div>
    </template>
  </LoadState>
</template>
