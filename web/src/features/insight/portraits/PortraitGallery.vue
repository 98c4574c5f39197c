<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DayRange from '@/ui/DayRange.vue'
import FirmPicker from '@/ui/FirmPicker.vue'
import LoadState from '@/ui/LoadState.vue'
import { periodNamed } from '@/ui/periods'
import EmptyState from '@/ui/EmptyState.vue'
import { useAddress } from '@/ui/useAddress'
import { useFollowingLoad } from '@/ui/useLoad'
import { optionsOf } from '@/ui/tone'
import { kinds, usualDays } from './portrait'
import SitterCard from './SitterCard.vue'

/** 画像: the portraits of all subjects of one kind in the chosen area. */
const [router, divisions] = [useRouter(), useDivisions()]
const filters = useAddress({ kind: 'enterprise', ...usualDays() })
const days = computed(() => ({ from: filters.from, to: filters.to, period: periodNamed(filters.period) }))
const question = computed(() => ({ ...days.value, division: divisions.scope.division }))
const load = useFollowingLoad(async () => {
  const kind = filters.kind ?? ''
  return { kind, ...await get(`/api/portraits/${kind}`, question.value) }
})
// A card opens with the same area, but an enterprise found by search does not, because it may be outside the chosen area.
const pathOf = (kind: string, key: string, query = days.value) => ({ path: `/portraits/${kind}/${key}`, query })
</script>

<template>
  <div class="in-column">
    <header class="in-row-wide">
      <PageTitle />
      <el-radio-group v-model="filters.kind" aria-label="画像的对象" type="button" :options="optionsOf(kinds)" />
      <template v-if="filters.kind === 'enterprise'">
        <label for="portrait-firm" class="only-read">查找企业</label>
        <FirmPicker id="portrait-firm" :model-value="null" class="firm" @update:model-value="id => id && router.push(pathOf('enterprise', id))" />
      </template>
      <DayRange v-model:from="filters.from" v-model:to="filters.to" v-model:period="filters.period" class="days" />
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.total" kind="empty" class="card" :title="`暂无${kinds[data.kind]?.word}`" :detail="kinds[data.kind]?.none" />
        <template v-else>
          <p class="hint">
            {{ divisions.chosenName }}共 {{ data.total }} 个{{ data.cards.length < data.total ? `，显示前 ${data.cards.length} 个` : '' }}，按落后于同类的方面数量排序。
            图形越靠外，数值在同类中越高；虚线为同类的中间水平。{{ data.kind === 'enterprise' ? '企业与所在地市的同类比较；不含未登记行业的企业。' : '' }}
          </p>
          <div class="cards"><SitterCard v-for="card in data.cards" :key="card.key" :card="card" :to="pathOf(data.kind, card.key, question)" /></div>
        </template>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.firm { width: 220px; } .days { margin-left: auto; }
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(350px, 100%), 1fr)); gap: var(--gap-3); }
</style>
