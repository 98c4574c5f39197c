<script setup lang="ts">
import './quality.css'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import GradeLegend from './GradeLegend.vue'
import PublicLinks from './PublicLinks.vue'
import RiverStrips from './RiverStrips.vue'

const load = useLoad(async () => (await get('/api/public/quality')).water)
</script>

<template>
  <div class="quality">
    <PublicLinks />
    <h1>河流水质</h1>
    <LoadState v-slot="{ data }" :load="load">
      <p v-if="!data.sections.length" class="card">暂无公开数据的河流断面。</p>
      <template v-else>
        <section class="card">
          <header><h2>各断面最新一日的水质</h2><GradeLegend :grades="data.grades" /></header>
          <RiverStrips :sections="data.sections" :month="data.month" />
        </section>
        <p class="hint">
          水质按最差的一项指标定类：Ⅰ类、Ⅱ类为优，Ⅲ类为良好，Ⅳ类起为受污染水体；超标倍数以Ⅲ类的限值为准。当天的数据尚未审核。类别优良不代表可直接饮用。
        </p>
      </template>
    </LoadState>
  </div>
</template>
