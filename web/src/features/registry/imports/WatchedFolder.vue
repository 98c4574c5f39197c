<script setup lang="ts">
import { call, get } from '@/api/client'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'

/** Shows unfinished batches of files, data that earlier versions may have stored wrongly, and the folder whose files are imported automatically. */
const props = defineProps<{ kind: string }>()
const emit = defineEmits<{ open: [id: string] }>()
const folder = useLoad(() => get(`/api/imports/${props.kind}/folder`))
const suspects = useLoad(() => get(`/api/imports/${props.kind}/suspects`))
useLive('imports', () => void folder.reload())
async function saveFolder(watched: boolean, judges: boolean) {
  folder.data.value = await perform(() => call('POST', `/api/imports/${props.kind}/folder`, { watched, judges })) ?? folder.data.value
}
</script>

<template>
  <template v-if="folder.data.value">
    <section v-if="folder.data.value.open.length" class="waiting" aria-label="未导入完的批次">
      <h2>未导入完的批次</h2>
      <p v-for="one in folder.data.value.open" :key="one.id">
        {{ shortText(one.at) }} {{ plainText(one.name) }}：还有 {{ one.files }} 个文件。
        <button type="button" class="as-link" @click="emit('open', one.id)">继续核对</button>
      </p>
    </section>
    <section aria-label="自动导入">
      <h2>每天自动导入</h2>
      <p>
        <el-checkbox :model-value="Boolean(folder.data.value.by)" @change="saveFolder(Boolean($event), folder.data.value.judges)">自动导入服务器文件夹中的文件</el-checkbox>
        <el-checkbox v-if="folder.data.value.by" :model-value="folder.data.value.judges" @change="saveFolder(true, Boolean($event))">导入后判定</el-checkbox>
      </p>
      <p class="hint">
        放进 <code>{{ folder.data.value.path }}</code> 的表格和压缩包，几分钟内{{ folder.data.value.by ? `以${plainText(folder.data.value.by)}的名义` : '' }}导入，原表存档后从文件夹移走。
        无法准确识别的行暂不导入，列入待办供您确认。请系统管理员将该文件夹共享给存放文件的电脑。
      </p>
      <p v-if="folder.data.value.fault" class="fault" role="alert">{{ plainText(folder.data.value.fault) }}</p>
    </section>
  </template>
  <section v-if="suspects.data.value?.length" class="waiting" aria-label="可能存储有误的历史数据">
    <h2>旧版本可能存储有误的数据</h2>
    <p class="hint">这些数据未作改动，也不参与判定。请对照原表；如有误，请在导入记录中撤销该次导入，再重新导入原表。</p>
    <p v-for="one in suspects.data.value" :key="one.subject + one.why">
      <RouterLink :to="one.path">{{ plainText(one.subject) }}，{{ one.span }}，{{ one.rows }} 行</RouterLink>：{{ plainText(one.why) }}
    </p>
  </section>
</template>

<style scoped>
.waiting { max-height: 300px; padding: var(--gap-2) var(--gap-3); overflow: auto; border-left: 3px solid var(--near); background: #fffaf0; }
code { overflow-wrap: anywhere; }
</style>
