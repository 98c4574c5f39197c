<script setup lang="ts">
import { get } from '@/api/client'
import DateTimeText from '@/ui/DateTimeText.vue'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** The public list of yellow and red cards, with the computation of each. */
const fetchCards = (query: PublicQuery) => get('/api/public/cards', query)
</script>

<template>
  <h1>黄红牌名单</h1>
  <p class="hint">按季度公布主要污染物超标的重点排污单位。每家单位的计算过程见下方。</p>
  <PublicList v-slot="{ rows }" :read="fetchCards" label="查找黄红牌单位" example="单位名称、季度" empty="暂无公布的黄红牌单位。">
    <article v-for="row in rows" :key="row.id" class="card">
      <p>
        <b>{{ plainText(row.enterpriseName) }}</b> <StateTag :word="row.colour" :tone="row.colour === '红牌' ? 'bad' : 'near'" />
        {{ ' ' }}<StateTag v-if="row.liftedAt" word="已改正，解除" tone="good" />
      </p>
      <p>{{ row.basis }}</p>
      <p v-if="row.measure">责令：{{ plainText(row.measure) }}</p>
      <p class="hint">
        {{ row.period }} · <DateTimeText :value="row.listedAt" form="date" />
        公布<template v-if="row.liftedAt"> · <DateTimeText :value="row.liftedAt" form="date" /> 解除</template>
      </p>
    </article>
  </PublicList>
</template>
