<script setup lang="ts">
import { shortText } from '@/ui/format'
import { online, signedOut } from '../link/link'
import { findPlace } from '../link/place'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import FoundButton from './FoundButton.vue'
import Sightings from './Sightings.vue'
import { area } from './surroundings'

/** The home page of a grid worker, who reports problems and never inspects. */
findPlace()
</script>

<template>
  <Screen>
    <div class="pad">
      <h2>发现问题，拍照上报</h2>
      <RouterLink v-if="online && signedOut" to="/outbox" class="note">登录已过期，记录尚未上报。点击此处重新登录。</RouterLink>
      <p class="hint">无信号时也可记录，有信号时打开本应用即自动上报。请勿进厂检查，入企检查须由执法人员实施。</p>
      <Sightings open />
      <Sightings />
      <a v-if="online" href="/grids" class="plain">网格巡查：我的网格和应巡查日期</a>
      <a v-if="online" href="/clues" class="plain">我上报的线索和办理结果</a>
      <p v-if="area" class="with-icon hint"><Icon name="check" />资料已存入手机，{{ shortText(area.madeAt) }} 更新</p>
    </div>
    <template #actions><FoundButton class="filled" /></template>
  </Screen>
</template>
