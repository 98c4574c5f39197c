<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import ModelGuide from './ModelGuide.vue'

/** The guide for a device model, which can be read and edited from any device of that model. */
const props = defineProps<{ id: string, kind: string }>()
const load = useLoad(() => get(`/api/equipment-models/${props.id}`))
const isEditOpen = ref(false)
</script>

<template>
  <LoadState :load="load" :rows="3">
    <template #default="{ data: { name, devices, mayChange, guide, version } }">
      <header>
        <h2>型号资料</h2>
        <RouterLink :to="{ path: '/equipment', query: { modelId: id } }">{{ plainText(name) }}，{{ devices }} 件共用</RouterLink>
        <RouterLink :to="{ path: '/equipment-library', query: { kind } }">微讲堂和使用案例</RouterLink>
        <el-button v-if="mayChange" size="small" @click="isEditOpen = true">编辑型号资料</el-button>
      </header>
      <ModelGuide :guide="guide" :at="`/api/equipment-models/${id}`" />
      <RequestForm v-model:open="isEditOpen" :path="`/api/equipment-models/${id}/describe`" title="编辑型号资料" verb="保存" :extra-body="{ version }"
        next="任何人扫描标签均可查看，请勿包含人名、价格和案情。" @done="load.reload()" @stale="load.reload()"
        :initial="{ ...guide, videoIds: [...guide.videos], manualIds: [...guide.manuals] }" />
    </template>
  </LoadState>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-4); margin-top: var(--gap-6); }
header .el-button { margin-left: auto; }
</style>
