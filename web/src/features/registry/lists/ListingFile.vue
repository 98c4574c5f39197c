<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import { groundText } from './ground'

const id = String(useRoute().params.id)
const grounds = useLoad(() => get(`/api/listings/${id}/grounds`))
</script>

<template>
  <WorkflowPage :path="`/api/listings/${id}`" topic="listings" :title="listing => listing.enterpriseName" :subtitle="listing => listing.listName"
    :state="listing => words.ListingState[listing.state]"
    :facts="listing => [['名单', listing.listName], ['年度', listing.year ?? '不分年度'], ['列入理由', listing.reason], ['提出', shortText(listing.proposedAt)],
      ['列入日期', listing.from],
      ['截止日期', listing.until], ['移出理由', listing.removedFor]]" :looks="{ admit: { primary: true } }">
    <template #default="{ thing }">
      <template v-if="grounds.data.value?.length">
        <h3 class="subheading">不能列入的情形</h3>
        <ul class="unmarked gap-below">
          <li v-for="ground in grounds.data.value" :key="ground.name">
            <span>{{ groundText(ground) }}</span>
            <b :class="{ bad: ground.deeds.length }">{{ ground.deeds.length ? `${ground.deeds.length} 次` : '没有' }}</b>
            <RouterLink v-for="deed in ground.deeds" :key="deed.path" :to="deed.path">{{ plainText(deed.what) }}</RouterLink>
          </li>
        </ul>
      </template>
      <p><RouterLink :to="`/sources/${thing.enterpriseId}`">企业档案</RouterLink></p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
li { display: flex; flex-wrap: wrap; gap: 2px var(--gap-3); padding: 5px 0; border-bottom: 1px solid var(--line); }
.bad { color: var(--overdue-text); }
</style>
