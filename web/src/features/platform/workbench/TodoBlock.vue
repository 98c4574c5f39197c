<script setup lang="ts">
import { get } from '@/api/client'
import { useInbox } from '@/features/platform/inbox/boxes'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { single } from './rows'
import WorkRow from './WorkRow.vue'

/** The first rows of 我的待办, as a block of a board. */
const inbox = useInbox()
const load = useLoad(async () => (await get('/api/inbox', { size: 4 })).items.filter(item => !item.ofAnotherPost && !item.optional))
useLive('inbox', () => void load.reload())
</script>

<template>
  <OverviewPanel v-slot="{ data }" title="我的待办" :load="load" to="/?box=todo" :more="`共 ${inbox.own} 件`">
    <ul><WorkRow v-for="(item, at) in data" :key="item.kind + item.id" :row="single(item)" :first="at === 0" /></ul>
  </OverviewPanel>
</template>

<style scoped>
ul { margin: 0; padding: 0; overflow-y: auto; list-style: none; }
</style>
