<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import BorderImport from './BorderImport.vue'
import BorderList from './BorderList.vue'
import HomeChoice from './HomeChoice.vue'

const divisions = useDivisions()
const load = useLoad(() => get('/api/place'))
useLive('place', () => void load.reload())
const onSaved = () => Promise.all([load.reload(), divisions.load()])
const importSource = ref<'file' | 'tianditu'>()
</script>

<template>
  <div class="place">
    <PageTitle />
    <LoadState :load="load">
      <template #default="{ data }">
        <HomeChoice v-if="!importSource" :setting="data" @saved="onSaved" />
        <BorderImport v-if="importSource" :setting="data" :from="importSource" @saved="onSaved" @close="importSource = undefined" />
        <BorderList v-else-if="data.division" :setting="data" @saved="onSaved" @load="from => { importSource = from }" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.place > :deep(*) + *, .place :deep(.card + .card) { margin-top: var(--gap-3); }
</style>
