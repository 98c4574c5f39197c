<script setup lang="ts">
import './quality.css'
import { computed } from 'vue'
import { get } from '@/api/client'
import WarningBanners from '@/features/ambient/forecasts/WarningBanners.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import AirCard from './AirCard.vue'
import AirLead from './AirLead.vue'
import GradeChip from './GradeChip.vue'
import GradeLegend from './GradeLegend.vue'
import PublicLinks from './PublicLinks.vue'
import { airWord, figure, hourText } from './quality'
import { useAsked } from './useAsked'
import { useRenewed } from './useRenewed'

/** The air of this hour, and what to do in it. */
const load = useLoad(async () => (await get('/api/public/quality')).air)
const warnings = useLoad(async () => (await get('/api/public/forecast')).warnings)
useRenewed(load)
useRenewed(warnings)
const county = useAsked().asked('county')
const chosen = computed(() => load.data.value?.counties.find(one => one.division === county.value))
</script>

<template>
  <div class="quality">
    <PublicLinks />
    <h1>现在的空气</h1>
    <WarningBanners :warnings="warnings.data.value ?? []" />
    <LoadState v-slot="{ data }" :load="load">
      <p v-if="!data.stations.length" class="card">暂无公开数据的空气站。</p>
      <template v-else>
        <AirLead :place="chosen ?? data.area" :factors="data.factors" :advice="data.advice" :warned="Boolean(warnings.data.value?.length)" />
        <div class="cards">
          <AirCard v-for="one in data.counties" :key="one.division" :place="one" :chosen="one === chosen"
            @click="county = one === chosen ? '' : one.division" />
        </div>
        <section class="card">
          <header><h2>各站点</h2><GradeLegend :grades="data.grades" /></header>
          <div class="rolls" tabindex="0" role="group" aria-label="各站点的浓度">
            <table class="figures">
              <thead>
                <tr>
                  <th scope="col" class="words">站点</th><th scope="col">AQI</th><th scope="col" class="words">级别</th>
                  <th v-for="one in data.factors" :key="one.code" scope="col">{{ one.name }}<small>{{ one.unit }}</small></th><th scope="col">时间</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="(one, at) in data.stations.filter(each => each.division.startsWith(chosen?.division ?? ''))" :key="at">
                  <th scope="row" class="words">{{ plainText(one.name) }}</th><td>{{ figure(one.now?.air.index) }}</td>
                  <td class="words"><GradeChip :grade="one.now?.air.grade" :none="airWord(one)" /></td>
                  <td v-for="{ code, decimals } in data.factors" :key="code">{{ figure(one.now?.air.values[code], decimals) }}</td>
                  <td>{{ one.now ? hourText(one.now.until) : '—' }}</td>
                </tr>
              </tbody>
            </table>
          </div>
          <p class="hint">实时数据来自生态环境部门的自动站，尚未审核，不用于考核；区县的数值为辖区内各站的平均值。</p>
        </section>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(136px, 1fr)); gap: var(--gap-2); }
</style>
