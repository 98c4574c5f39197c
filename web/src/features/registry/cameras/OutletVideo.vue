<script setup lang="ts">
import { computed, defineAsyncComponent, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import FormDrawer from '@/ui/FormDrawer.vue'
import { useLoad } from '@/ui/useLoad'
import { type Instant, isoText, plainText } from '@/ui/format'
import ClipLines from './ClipLines.vue'

const CameraView = defineAsyncComponent(() => import('./CameraView.vue'))

/** On the page of a matter: the cameras at its outlet, and the clips of its period. It shows nothing where there are none. */
const props = defineProps<{ outlet: string, from?: Instant | null, until?: Instant | null }>()
const mayView = useSession().may('readDuty')
const load = useLoad(async () => (mayView && props.outlet ? (await get('/api/cameras', { outletId: props.outlet })).items : []))
const cameras = computed(() => load.data.value?.filter(camera => camera.condition !== 'unconnected') ?? [])
const period = computed(() =>
  (mayView && props.outlet && props.from && props.until ? { outletId: props.outlet, since: isoText(props.from), until: isoText(props.until) } : undefined))
const openCamera = shallowRef<RowOf<'/api/cameras'>>()
</script>

<template>
  <p v-if="cameras.length" class="no-print in-row gap-around">
    <el-button v-for="camera in cameras" :key="camera.id" size="small" @click="openCamera = camera">查看画面：{{ plainText(camera.name) }}</el-button>
  </p>
  <ClipLines v-if="period" :key="period.since + period.until" :of="period" />
  <FormDrawer v-if="openCamera" :model-value="true" :title="plainText(openCamera.name)" @update:model-value="openCamera = undefined">
    <CameraView :camera="openCamera" :about="from" />
  </FormDrawer>
</template>
