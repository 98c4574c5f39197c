<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import DrawProgress from './DrawProgress.vue'
import DrawRecord from './DrawRecord.vue'

/** One draw. Once it is drawn, the page shows the progress of its visits. Before that, and under 抽取凭证, it shows what was fixed and who did what. */
const id = String(useRoute().params.id)
const load = useLoad(() => get(`/api/draws/${id}`))
useLive('draws', () => void load.reload())
const showsProof = ref(false)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DrawProgress v-if="data.thing?.drawnAt && data.thing.state !== 'voided' && !showsProof" :draw="data.thing" :version="data.version"
        @changed="load.reload()" @proof="showsProof = true" />
      <DrawRecord v-else :id="id" @back="showsProof = false" />
    </template>
  </LoadState>
</template>
