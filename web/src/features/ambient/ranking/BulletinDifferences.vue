<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import PlaceCard from '../release/PlaceCard.vue'

/** Shown before a bulletin is signed: places where other departments' air and water measurements differ from the bureau's. */
const props = defineProps<{ division: string, /** 2026 or 2026-11. */ period: string, until: string }>()
const load = useLoad(async () => {
  const { lines } = await get('/api/site-differences', { division: props.division, from: `${props.period}-01-01`.slice(0, 10), to: props.until })
  return lines.filter(line => line.differs && ['air', 'water'].includes(line.place.kind))
})
</script>

<template>
  <LoadState v-slot="{ data }" :load="load" :rows="1">
    <section v-if="data.length">
      <h2>其他部门的数据有 {{ data.length }} 项不一致</h2>
      <p class="hint gap-around">通报仅采用生态环境部门的数据。签发前请在<RouterLink to="/data-releases">统一发布</RouterLink>中核对原因；该部分不公开。</p>
      <PlaceCard v-for="line in data" :key="line.place.key" :line="line" />
    </section>
  </LoadState>
</template>

<style scoped>
section { margin-top: var(--gap-4); }
a { text-decoration: underline; }
</style>
