<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useBusy } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'

/** Shows the installation's current division, with a search to choose or correct it. */
const props = defineProps<{ setting: Schemas['ShowHomeSetting'] }>()
const emit = defineEmits<{ saved: [] }>()
const changing = ref(false)
const { busy: saving, run } = useBusy()
const division = ref('')
let searchText = ''
const offers = useLoad(() => get('/api/place/offers', { q: searchText }), false)

function search(text: string) {
  searchText = text
  if (text) void offers.reload()
}

async function save() {
  await run(async () => {
    await call('PUT', '/api/place', { division: division.value, version: props.setting.version })
    changing.value = false
    emit('saved')
  }, '已保存行政区划')
}
</script>

<template>
  <section class="card home">
    <template v-if="setting.division && !changing">
      <p class="line in-row-wide">
        <b>{{ setting.name }}</b><span class="hint">{{ setting.division }}{{ setting.chosen ? '' : ' · 按已登记的生态环境局确定' }}</span>
        <el-button link type="primary" @click="changing = true">更改</el-button>
      </p>
      <p v-if="setting.bureau" class="hint">登录页、页首和公开网站显示“{{ setting.bureau }}”。</p>
      <p v-else class="hint">尚未登记本级的生态环境局；登记后，登录页、页首和公开网站显示其名称。</p>
      <p v-if="setting.sourcesOutside" class="outside caution">有 {{ setting.sourcesOutside }} 家污染源登记在该区划之外。这些污染源仍在列表中；如区划选择有误，请点击“更改”。</p>
    </template>
    <form v-else @submit.prevent="save">
      <label for="home-division"><b>本单位管辖的行政区划</b></label>
      <p class="hint">可选择省、市或区县。选定后，各页面仅列出本地的区县。如选择有误可更改，已录入的数据不受影响。</p>
      <p class="line in-row-wide">
        <el-select id="home-division" v-model="division" filterable remote :remote-method="search" default-first-option placeholder="输入名称，如：银川"
          :no-data-text="offers.problem.value?.title ?? '未找到该名称的省、市、区县'" class="search" @change="setting.division || save()">
          <el-option v-for="one in offers.data.value" :key="one.code" :value="one.code" :label="one.name" />
        </el-select>
        <el-button v-if="setting.division" type="primary" native-type="submit" :disabled="!division" :loading="saving">保存</el-button>
        <el-button v-if="setting.division" @click="changing = false">取消</el-button>
      </p>
    </form>
  </section>
</template>

<style scoped>
.home, form { display: flex; flex-direction: column; gap: var(--gap-2); }
.line b { font-size: 18px; }
.search { width: 360px; max-width: 100%; }
</style>
