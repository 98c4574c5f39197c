<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import MediaMissing from '@/ui/video/MediaMissing.vue'
import CameraActs from './CameraActs.vue'
import CameraView from './CameraView.vue'

const session = useSession()
const summary = useLoad(() => get('/api/cameras', { size: 1 }))
useLive(['sources', 'settings'], () => void summary.reload())
const noneConnected = computed(() => Boolean(summary.data.value?.total) && summary.data.value?.counts?.unconnected === summary.data.value?.total)
</script>

<template>
  <ListPage name="cameras" path="/api/cameras" search-for="企业、点位、排放口、地址" :row-title="row => row.name"
    :selectable="session.may('editSources')"
    :empty="{ title: '暂无摄像机', detail: '在企业档案的“档案内容”中登记摄像机，或将视频平台的地址清单批量导入。' }">
    <template #actions><el-button v-if="session.may('editSources')" @click="$router.push('/cameras/import')">导入摄像机</el-button></template>
    <template #filters="{ filter }"><el-tag v-if="filter.enterpriseId" closable @close="filter.enterpriseId = ''">按企业筛选</el-tag></template>
    <template #above>
      <div class="note">
        <p v-if="noneConnected" class="none" role="status">
          <b>已登记的摄像机均未接入，无法查看画面。</b>请系统管理员在“系统设置 › 摄像机”中填写摄像机所在网段；如未填写地址，请在企业档案中补充。
        </p>
        <MediaMissing v-else />
      </div>
    </template>
    <template #bulk="{ rows, reload }"><CameraActs :cameras="rows" @done="reload" /></template>
    <template #drawer="{ row }"><CameraView :key="row.id" :camera="row" /></template>
  </ListPage>
</template>

<style scoped>
.note :deep(p) { padding: var(--gap-2) var(--gap-4); } .none { background: #fdf6e3; color: var(--near-text); }
</style>
