<script setup lang="ts">
import { get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'
import AddressSetting from './AddressSetting.vue'
import AssistantSetting from './AssistantSetting.vue'
import BackupSetting from './BackupSetting.vue'
import CameraSetting from './CameraSetting.vue'
import CheckpointSetting from './CheckpointSetting.vue'
import CorrectionSetting from './CorrectionSetting.vue'
import DiscussionSetting from './DiscussionSetting.vue'
import FontSetting from './FontSetting.vue'
import ManySetting from './ManySetting.vue'
import MapSetting from './MapSetting.vue'
import MediaSetting from './MediaSetting.vue'
import MessageSetting from './MessageSetting.vue'
import PartsSetting from './PartsSetting.vue'
import PublicUploadSetting from './PublicUploadSetting.vue'
import ReportSetting from './ReportSetting.vue'

const start = useLoad(() => get('/api/settings/start'))
</script>

<template>
  <div class="in-column">
    <div class="card">
      <PageTitle />
      <p class="hint">保存后立即生效，无需重启；每次修改均记入审计记录。</p>
      <BackupSetting />
      <AddressSetting />
      <PartsSetting />
      <ManySetting />
      <CorrectionSetting />
      <DiscussionSetting />
      <FontSetting />
      <MapSetting />
      <MediaSetting />
      <MessageSetting />
      <CameraSetting />
      <AssistantSetting />
      <ReportSetting />
      <PublicUploadSetting />
      <CheckpointSetting />
    </div>
    <details class="card">
      <summary><h2>须在启动前确定的设置（供机房人员查看）</h2></summary>
      <p class="hint">以下各项位于服务器的配置文件中，修改后须重启；此处仅供查看。</p>
      <LoadState :load="start" :rows="3">
        <template #default="{ data }">
          <el-table :data="data">
            <TableColumn v-slot="{ row }" :of="data" label="设置" width="150">{{ row.name }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="现在" min-width="200"><span translate="no">{{ row.value }}</span></TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="来自" min-width="240"><span translate="no">{{ row.fixedBy ?? '默认值' }}</span></TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="不在页面设置的原因" min-width="240">{{ row.why }}</TableColumn>
          </el-table>
        </template>
      </LoadState>
    </details>
  </div>
</template>

<style scoped>
summary h2 { display: inline; }
.el-table { margin-top: var(--gap-2); }
</style>
